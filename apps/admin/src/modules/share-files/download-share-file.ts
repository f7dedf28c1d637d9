import { encodeHex } from '@wardkeep/crypto/internal';
import type { AdminBody } from '@wardkeep/protocol/internal';
import { send } from '../../api/request.js';

const nameOf = (response: Response): string =>
  decodeURIComponent(/filename\*=UTF-8''([^;]+)/.exec(response.headers.get('content-disposition') ?? '')?.[1] ?? '') ||
  'guardian.wkshare';

interface ReceivedFile {
  readonly name: string;
  readonly content: Blob;
  /** Tells the node that the operator has the file. Until then, the node keeps asking for one. */
  readonly confirm: () => Promise<unknown>;
}

/** Has the node make a share file, and receives it in memory. */
export async function downloadShareFile(body: AdminBody<'makeShareFile'>): Promise<ReceivedFile> {
  const downloadId = encodeHex(crypto.getRandomValues(new Uint8Array(16)));
  const response = await send('makeShareFile', { body: { ...body, downloadId } });
  const confirm = () => send('confirmShareFile', { body: { downloadId } });
  return { name: nameOf(response), content: await response.blob(), confirm };
}
