import { expect, it } from '@jest/globals';
import { describeStorage, storageForm } from './copies.js';

const LOGIN = { accessKeyId: 'id', secretAccessKey: 'secret' };
const S3 = { kind: 's3', endpoint: 'https://s3.example/', region: '', bucket: 'ana', folder: 'Año 1/b', ...LOGIN };

it('describes storage without its credentials', () => {
  expect(describeStorage(storageForm.parse(S3))).toBe('https://s3.example/ana/Año 1/b');
});

it.each([
  { endpoint: 'http://s3.example' },
  { endpoint: 'https://user:secret@s3.example' },
  { endpoint: 'https://s3.example/?token=a' },
  { bucket: '--config' },
  { bucket: 'a,env_auth=true:' },
  { region: 'a\nb' },
  { folder: 'a/../b' },
  { folder: '/a' },
  { secretAccessKey: '' },
  { secretAccessKey: 'a\0b' },
  { kind: 'sftp' },
  { env_auth: true },
])('rejects a form with %j', (change) => {
  expect(storageForm.safeParse({ ...S3, ...change }).success).toBe(false);
});
