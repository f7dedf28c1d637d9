// Finds when the app came to its present address, from the guardians' votes alone, so that every node finds the same time.
import { type AppHome, findHome, type HomeVote, type Membership } from '@wardkeep/protocol/internal';

export interface HomeChange {
  /** The home in force. */
  readonly home: AppHome;
  /** When q guardians had signed its address, in milliseconds since 1970. */
  readonly since: number;
  /** Names the change on every node. Signing the address again, or naming another holder, keeps it. */
  readonly id: string;
}

/** @returns Null if the federation has no home. */
export function findHomeChange(votes: readonly HomeVote[], membership: Membership): HomeChange | null {
  const home = findHome(votes, membership);
  if (home === null) return null;
  const first = findFirstAt(home, votes, membership);
  return { home, since: first.signedAt, id: [first.epoch, first.number, first.url].join(' ') };
}

/** Goes back through the homes before this one for as long as they have its address. */
function findFirstAt(home: AppHome, votes: readonly HomeVote[], membership: Membership): AppHome {
  const earlier = votes.filter(({ body }) => (body.epoch - home.epoch || body.number - home.number) < 0);
  const before = findHome(earlier, membership);
  return before?.url === home.url ? findFirstAt(before, earlier, membership) : home;
}
