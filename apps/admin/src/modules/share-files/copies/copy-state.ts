import type { CopiesResponse } from '@wardkeep/operator';

type CopyState =
  | 'off'
  | 'stolen'
  | 'noStorage'
  | 'doubted'
  | 'sending'
  | 'failing'
  | 'none'
  | 'outdated'
  | 'unplaced'
  | 'nearby'
  | 'working';

/** What to tell the guardian. Only `working` says that a usable copy was read back, and would survive a fire. */
export function copyStateOf(status: CopiesResponse): CopyState {
  const {
    sheet,
    storage,
    copies: [newest],
    isCopying,
    problem,
    doubts,
    building,
  } = status;
  if (sheet === null) return 'off';
  if (sheet.mustBeReplaced) return 'stolen';
  if (storage === null) return 'noStorage';
  if (doubts.length > 0) return 'doubted';
  if (isCopying) return 'sending';
  if (problem !== null) return 'failing';
  if (newest === undefined) return 'none';
  if (newest.isOutdated) return 'outdated';
  if (building === 'unanswered') return 'unplaced';
  return building === 'same' ? 'nearby' : 'working';
}

/** Whether the node has what it needs to send copies. */
export const isSetUp = (status: CopiesResponse): boolean =>
  !['off', 'stolen', 'noStorage'].includes(copyStateOf(status));

/** Whether a usable copy was read back, whichever building it is in. */
export const isDelivered = (status: CopiesResponse): boolean =>
  ['unplaced', 'nearby', 'working'].includes(copyStateOf(status));

/** Whether the node counts the copies that it lists. */
export const areCounted = ({ doubts, building }: CopiesResponse): boolean =>
  doubts.length === 0 && building !== 'unanswered' && building !== 'same';
