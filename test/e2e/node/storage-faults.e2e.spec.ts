// @tier full
import { once } from 'node:events';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { StorageClient } from '@wardkeep/guardian/dist/modules/share-files/copies/storage.client.js';
import { send, within } from '@wardkeep/guardian/dist/modules/share-files/copies/storage.js';
import { describeWith } from '../../support/prerequisites.js';

const SECRET = 'a-secret-that-the-server-echoes';

for (const kind of ['s3', 'webdav'] as const)
  describeWith(['rclone'], `rclone with a faulty ${kind} server`, () => {
    let onUpload: RequestListener;
    const server = createServer((request, response) => {
      request.resume().on('end', () => {
        if (request.method === 'PUT') onUpload(request, response);
        else response.writeHead(request.method === 'MKCOL' ? 201 : 404).end();
      });
    });
    beforeAll(() => once(server.listen(0, '127.0.0.1'), 'listening'));
    afterAll(() => once(server.close(), 'close'));

    function upload(limitMs = 60_000): Promise<number> {
      const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
      const storage = new StorageClient({ folder: '/' } as never).open(
        kind === 's3'
          ? { kind, endpoint: url, region: '', bucket: 'ana', folder: '', accessKeyId: 'ana', secretAccessKey: SECRET }
          : { kind, url, folder: '', user: 'ana', password: SECRET },
      );
      const path = fileURLToPath(import.meta.url);
      return within(limitMs, new AbortController().signal, (signal) => send(storage, path, 'file', signal));
    }

    it.each([
      ['STORAGE_FULL', 507, 'Other'],
      ['STORAGE_FULL', 403, 'QuotaExceeded'],
      ['STORAGE_FULL', 403, 'storage cap exceeded'],
      ['STORAGE_BUSY', 403, 'download bandwidth or transaction (Class B) cap exceeded'],
      ['STORAGE_BUSY', 429, 'Other'],
      ['STORAGE_BUSY', 503, 'SlowDown'],
      ['STORAGE_REFUSED', 403, 'Other'],
      ['STORAGE_NOT_FOUND', 404, 'NoSuchBucket'],
      ['STORAGE_FAILED', 400, 'Other'],
    ])("throws %s for status %i and %s, without the server's text", async (code, status, cause) => {
      const body =
        kind === 's3' ? `<Error><Code>${cause}</Code><Message>${SECRET}</Message></Error>` : `${cause} ${SECRET}`;
      onUpload = (_, response) => response.writeHead(status).end(body);
      await expect(upload()).rejects.toMatchObject({ code, message: expect.not.stringContaining(SECRET) });
    });

    it('throws STORAGE_SLOW and ends rclone if the server never responds', async () => {
      onUpload = () => undefined;
      await expect(upload(1500)).rejects.toMatchObject({ code: 'STORAGE_SLOW' });
    });
  });
