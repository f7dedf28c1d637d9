import type { CopiesResponse } from '@wardkeep/protocol/internal';

type CopyState = 'off' | 'stolen' | 'noStorage' | 'sending' | 'failing' | 'none' | 'outdated' | 'working';

/** What to tell the guardian. Only `working` says that a usable copy was read back. */
export function copyStateOf({ sheet, storage, copies: [newest], isCopying, problem }: CopiesResponse): CopyState {
  if (sheet === null) return 'off';
  if (sheet.mustBeReplaced) return 'stolen';
  if (storage === null) return 'noStorage';
  if (isCopying) return 'sending';
  if (problem !== null) return 'failing';
  if (newest === undefined) return 'none';
  return newest.isOutdated ? 'outdated' : 'working';
}

/** Whether the node has what it needs to send copies. */
export const isSetUp = (status: CopiesResponse): boolean =>
  !['off', 'stolen', 'noStorage'].includes(copyStateOf(status));
