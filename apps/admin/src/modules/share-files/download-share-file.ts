import { encodeHex } from '@wardkeep/crypto/internal';
import type { AdminBody } from '@wardkeep/operator';
import { send } from '../../api/request.js';

const nameOf = (response: Response): string =>
  decodeURIComponent(/filename\*=UTF-8''([^;]+)/.exec(response.headers.get('content-disposition') ?? '')?.[1] ?? '') ||
  'guardian.wkshare';

/** Has the node make a share file, and receives it. With an id, the file counts only once it has been shown again. */
export async function downloadShareFile(body: AdminBody<'makeShareFile'>): Promise<{ name: string; content: Blob }> {
  const downloadId = encodeHex(crypto.getRandomValues(new Uint8Array(16)));
  const response = await send('makeShareFile', { body: { ...body, downloadId } });
  return { name: nameOf(response), content: await response.blob() };
}
