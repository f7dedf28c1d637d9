import { afterEach, describe, expect, it } from '@jest/globals';
import { RESTORE_PIECE_BYTES } from '@wardkeep/operator';
import { decodeFrame } from '@wardkeep/protocol/internal';
import { finishUpload, startUpload } from './upload-share-file.js';

const header = {
  wardkeep: 'share-file',
  format: 1,
  software: '',
  schema: '',
  createdAt: 1,
  guardian: 'Ada',
  place: null,
  backups: 0,
};
const result = { header, versions: 0, damaged: 0 };
const RUNNING = { checked: null, result: null };
const realFetch = globalThis.fetch;
afterEach(() => {
  globalThis.fetch = realFetch;
});

/** Responds to the requests in turn, and repeats the last response. Null is a lost connection. */
function serve(...responses: readonly (readonly [status: number, body: unknown] | null)[]): RequestInit[] {
  const requests: RequestInit[] = [];
  globalThis.fetch = async (_, init) => {
    const response = responses[Math.min(requests.push(init!), responses.length) - 1];
    if (!response) throw new TypeError('connection lost');
    return new Response(JSON.stringify(response[1]), { status: response[0] });
  };
  return requests;
}

function finish(file: Blob, steps: string[] = []) {
  let now = 0;
  const time = { now: () => now, pause: async () => void (now += 60_000) };
  return finishUpload({ token: 'token', file }, ({ step }) => steps.push(step), time);
}

describe('when a share file is uploaded', () => {
  const small = new Blob(['share']);

  it('normalises a pasted setup code, and sends an empty passphrase as null', async () => {
    const requests = serve([201, { token: 'token' }]);
    await startUpload(' abcd\u2011EFGH ', small, '');
    expect(requests[0]!.headers).toMatchObject({ authorization: 'Bearer ABCDEFGH' });
    expect(await new Response(requests[0]!.body).json()).toEqual({ size: 5, passphrase: null });
  });

  it('resends a piece after a lost connection, then polls the verification', async () => {
    const requests = serve(
      [200, RUNNING],
      null,
      [502, ''],
      [200, RUNNING],
      [200, { checked: 0.5, result: null }],
      [200, { checked: 1, result }],
    );
    const steps: string[] = [];
    expect(await finish(new Blob([new Uint8Array(RESTORE_PIECE_BYTES + 1)]), steps)).toEqual(result);
    const pieces = requests
      .slice(0, 4)
      .map(({ body }) => decodeFrame(body as Uint8Array) as { offset: number; payload: Uint8Array });
    const last = [RESTORE_PIECE_BYTES, 1];
    expect(pieces.map(({ offset, payload }) => [offset, payload.length])).toEqual([
      [0, RESTORE_PIECE_BYTES],
      last,
      last,
      last,
    ]);
    expect(steps).toEqual(['upload', 'upload', 'reconnect', 'reconnect', 'check']);
  });

  it.each([
    ['RESTORE_UNREACHABLE', 'after five minutes without a response', null, 6],
    ['RESTORE_UNREACHABLE', 'at once if a proxy rejects the piece', [413, ''], 1],
    ['PASSPHRASE_WRONG', 'at once', [422, { code: 'PASSPHRASE_WRONG' }], 1],
  ] as const)('throws %s %s', async (code, _, response, count) => {
    const requests = serve(response);
    await expect(finish(small)).rejects.toMatchObject({ code });
    expect(requests).toHaveLength(count);
  });

  it('throws FILE_UNREADABLE, and frees the node for another attempt', async () => {
    const requests = serve([200, null]);
    const gone = { size: 5, slice: () => ({ arrayBuffer: () => Promise.reject(new Error('gone')) }) };
    await expect(finish(gone as unknown as Blob)).rejects.toMatchObject({ code: 'FILE_UNREADABLE' });
    expect(requests.map(({ method }) => method)).toEqual(['DELETE']);
  });
});
