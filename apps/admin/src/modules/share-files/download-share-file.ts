import { saveFile } from '@wardkeep/ui';
import type { AdminBody } from '@wardkeep/protocol/internal';
import { send } from '../../api/request.js';

const nameOf = (response: Response): string =>
  decodeURIComponent(/filename\*=UTF-8''([^;]+)/.exec(response.headers.get('content-disposition') ?? '')?.[1] ?? '') ||
  'guardian.wkshare';

/** Has the node make a share file, and the browser save it. */
export async function downloadShareFile(body: AdminBody<'makeShareFile'>): Promise<void> {
  const response = await send('makeShareFile', { body });
  saveFile(nameOf(response), 'application/octet-stream', await response.blob());
}
