import { describe, expect, it } from '@jest/globals';
import { describeStorage } from '@wardkeep/operator';
import { guessKind } from './storage-address.js';
import { draftOfLine, parseDraft, type StorageDraft } from './storage-draft.js';

describe('a storage form', () => {
  const webdav = { kind: 'webdav', url: 'https://dav.example/ada', user: 'ada', password: ' two words ' } as const;

  it("takes values as a provider's page shows them, and leaves out the other form's", () => {
    const pasted = { endpoint: ' s3.example ', bucket: 'ada ', accessKeyId: ' id', secretAccessKey: 'key ' };
    expect(parseDraft({ ...webdav, ...pasted, kind: 's3', folder: '/my/copies/' }).data).toEqual({
      kind: 's3',
      endpoint: 'https://s3.example',
      region: '',
      bucket: 'ada',
      accessKeyId: 'id',
      secretAccessKey: 'key',
      folder: 'my/copies',
    });
  });

  it('keeps the spaces of a password', () => {
    expect(parseDraft(webdav).data).toEqual({ ...webdav, folder: '' });
  });

  it.each(['', 'http://dav.example', 'ada:secret@dav.example'])('refuses the address "%s"', (url) => {
    expect(parseDraft({ ...webdav, url }).error?.issues[0]?.path).toEqual(['url']);
  });
});

describe("a sheet's storage line", () => {
  const login = { user: 'ada', password: 'secret', accessKeyId: 'id', secretAccessKey: 'key' };
  const read = (draft: StorageDraft, known?: string[]) => parseDraft({ ...login, ...draft }, known).data!;

  it.each([
    'https://dav.example',
    'https://dav.example/files/ada%40example/wardkeep',
    'https://dav.example/files/Ana María/copies',
    'https://dav.example/wardkeep/wardkeep',
  ])('leads to the WebDAV folder %s, whether it is scanned or typed as the address', (url) => {
    expect(describeStorage(read(draftOfLine('webdav', url), [url]))).toBe(url);
    expect(describeStorage(read({ kind: 'webdav', url }))).toBe(url);
  });

  it.each([
    ['https://s3.eu-central-003.backblazeb2.com', 'eu-central-003', 'wardkeep', 'wardkeep'],
    ['https://s3.eu-west-1.amazonaws.com', 'eu-west-1', 'ada', 'Ana María/copies'],
    ['https://0123.r2.cloudflarestorage.com', '', 'ada', ''],
  ])(
    'leads to the bucket at %s, whether it is scanned or typed as the endpoint',
    (endpoint, region, bucket, folder) => {
      const place = { kind: 's3', endpoint, region, bucket, folder } as const;
      const line = describeStorage(place);
      expect(guessKind(line)).toBe('s3');
      expect(read(draftOfLine('s3', line), [line])).toMatchObject(place);
      expect(read({ kind: 's3', endpoint: line })).toMatchObject(place);
      expect(read({ ...place, endpoint: line })).toMatchObject(place);
    },
  );

  it('does not get its folder twice, unless that is the storage in use', () => {
    const draft = { kind: 'webdav', url: 'https://dav.example/wardkeep/', folder: 'wardkeep' } as const;
    const twice = 'https://dav.example/wardkeep/wardkeep';
    expect(read(draft)).toMatchObject({ url: 'https://dav.example', folder: 'wardkeep' });
    expect(describeStorage(read(draft, [twice]))).toBe(twice);
  });

  it.each([
    ['ada.s3.example', 'https://s3.example'],
    ['https://s3.example/ada', 'https://s3.example'],
    ['https://example.org/storage/s3', 'https://example.org/storage/s3'],
    ['https://example.org/storage/s3/ada/wardkeep', 'https://example.org/storage/s3'],
  ])('takes only the bucket and folder out of the endpoint %s', (typed, endpoint) => {
    const rest = { kind: 's3', bucket: 'ada', folder: 'wardkeep' } as const;
    expect(read({ ...rest, endpoint: typed })).toMatchObject({ ...rest, endpoint });
  });

  it.each([
    ['https://cloud.example/remote.php/dav/files/ada/wardkeep', 'webdav'],
    ['https://files.example/david/wardkeep', null],
    ['drive:wardkeep', null],
  ])('%s is taken for the kind %s', (line, kind) => {
    expect(guessKind(line)).toBe(kind);
  });
});
