import type { SheetRestore } from '@wardkeep/operator';
import { encodeBodyWhole } from '@wardkeep/protocol/internal';
import { eventually } from './test-federation.js';
import type { TestNode, TestResponse } from './test-node.js';

export const RESTORE = '/admin/v1/setup/restore';

/** Starts an upload of a share file as the setup page does, and returns its further steps. */
export async function startUpload(
  node: Pick<TestNode, 'call'>,
  code: string,
  file: Buffer,
  passphrase: string | null,
  sheet?: SheetRestore,
) {
  const started = await node.call('admin', 'POST', RESTORE, {
    token: code,
    body: { size: file.length, passphrase, sheet },
  });
  if (started.status !== 201) throw new Error(`upload did not start: ${JSON.stringify(started.body)}`);
  const { token } = started.body as { token: string };
  const put = (offset: number, end = file.length): Promise<TestResponse> => {
    const { type, bytes } = encodeBodyWhole({ offset, payload: file.subarray(offset, end) });
    return node.call('admin', 'PUT', RESTORE, { token, raw: Buffer.from(bytes), headers: { 'content-type': type } });
  };
  const status = (): Promise<TestResponse> => node.call('admin', 'GET', RESTORE, { token });
  return {
    token,
    put,
    cancel: () => node.call('admin', 'DELETE', RESTORE, { token }),
    /** Waits for the result or the error. */
    outcome: async (): Promise<TestResponse> => {
      await eventually(async () => ((await status()).body as { result?: unknown }).result !== null);
      return status();
    },
  };
}
