/** Checks the Fedimint invites in a text. Without its invite, a wallet's seed does not find the money. */
import { beginsAsFedimintInvite, isFedimintInvite } from '@wardkeep/protocol/internal';

/** Mail programs break a long invite into lines. */
const MAX_PIECES = 24;
/** Bounds the work for a text that is full of invites. */
const MAX_INVITES = 32;

/** Whether an invite in the text is altered or cut short. */
export function hasBrokenInvite(text: string): boolean {
  const pieces = text.toLowerCase().split(/[^\p{L}\p{N}]+/u);
  const starts = pieces.flatMap((piece, at) => (beginsAsFedimintInvite(piece) ? [at] : []));
  return starts.slice(0, MAX_INVITES).some((start) => {
    const following = pieces.slice(start, start + MAX_PIECES);
    return !following.some((_, last) => isFedimintInvite(following.slice(0, last + 1).join('')));
  });
}
