/**
 * How guardians agree on a home (docs/operations/federation.md#the-apps-home). An operator agrees to an address and its
 * holder, and these rules choose the numbers under which the node signs it.
 */
import { findHome, type HomeVote } from './app-home.js';
import type { Membership } from './membership.js';

/** What an operator sees and agrees to. */
export interface HomeChoice {
  readonly url: string;
  readonly holder: string;
}

/** A home that is some guardian's latest choice, and is not in force. */
export interface HomeProposal extends HomeChoice {
  /** The signers under the number that has the most. */
  readonly signedBy: readonly number[];
  /** Whether the guardian who asks has signed all that it can. */
  readonly isSigned: boolean;
}

export const isSameHome = (a: HomeChoice | null | undefined, b: HomeChoice | null | undefined): boolean =>
  a?.url === b?.url && a?.holder === b?.holder;

interface Ballot {
  readonly inForce: HomeChoice | null;
  /** This epoch's votes above the home in force, and below `unused`. */
  readonly open: readonly HomeVote[];
  /** Each guardian's highest open vote, so that one guardian cannot flood the others with proposals. */
  readonly latest: readonly HomeVote[];
  /** The lowest number for a new proposal. */
  readonly unused: number;
}

/**
 * Votes beyond a gap are ignored. Otherwise one guardian could propose a good home under the last number: the others
 * would sign it, and could never move it.
 */
function ballotOf(votes: readonly HomeVote[], membership: Membership): Ballot {
  const { epoch } = membership.current;
  const inForce = findHome(votes, membership);
  // Number 1 of a later epoch is reserved for signing the standing home again.
  const settled = inForce === null ? 0 : inForce.epoch === epoch ? inForce.number : 1;
  const above = votes.filter(({ by, body }) => by.epoch === epoch && body.number > settled);
  const taken = new Set(above.map(({ body }) => body.number));
  let unused = settled + 1;
  while (taken.has(unused)) unused++;
  const open = above.filter(({ body }) => body.number < unused).toSorted((a, b) => a.body.number - b.body.number);
  return { inForce, open, latest: [...new Map(open.map((vote) => [vote.by.index, vote])).values()], unused };
}

function numbersOf(home: HomeChoice, self: number, { inForce, open, latest, unused }: Ballot): number[] {
  if (isSameHome(home, inForce)) return [];
  const proposed = new Set(latest.filter(({ body }) => isSameHome(body, home)).map(({ body }) => body.number));
  const own = open.filter(({ by, body }) => by.index === self && proposed.has(body.number));
  const free = [...proposed].filter((number) => own.every(({ body }) => body.number !== number));
  return free.length > 0 || own.some(({ body }) => isSameHome(body, home)) ? free : [unused];
}

/**
 * The numbers under which a guardian signs a home: each under which it is proposed, unless the guardian has used that
 * number. If that leaves it no way to support the home, the lowest unused number. So it never signs two homes under one.
 *
 * @param self - the guardian's index
 * @returns none if the home is in force, or the guardian has signed it already
 */
export function listHomeNumbers(
  home: HomeChoice,
  self: number,
  votes: readonly HomeVote[],
  membership: Membership,
): number[] {
  return numbersOf(home, self, ballotOf(votes, membership));
}

/** Lists the proposed homes as the guardian with the index `self` sees them. There is at most one per guardian. */
export function listHomeProposals(self: number, votes: readonly HomeVote[], membership: Membership): HomeProposal[] {
  const ballot = ballotOf(votes, membership);
  const signersOf = ({ body: proposed }: HomeVote): number[] => {
    const same = ballot.open.filter(({ body }) => body.number === proposed.number && isSameHome(body, proposed));
    return [...new Set(same.map(({ by }) => by.index))].toSorted((a, b) => a - b);
  };
  return ballot.latest
    .filter(({ body }) => !isSameHome(body, ballot.inForce))
    .map((vote) => ({ url: vote.body.url, holder: vote.body.holder, signedBy: signersOf(vote) }))
    .toSorted((a, b) => b.signedBy.length - a.signedBy.length)
    .filter((home, at, all) => all.findIndex((other) => isSameHome(other, home)) === at)
    .map((home) => ({ ...home, isSigned: numbersOf(home, self, ballot).length === 0 }));
}

const hostOf = (url: string): string => new URL(url).hostname.replace(/\.$/, '');

/** Whether a URL leads to the machine that opens it. */
export const isLoopbackUrl = (url: string): boolean => /^((.+\.)?localhost|127(\.\d+){3}|\[::1\])$/.test(hostOf(url));

/**
 * Whether whoever holds a guardian's address also holds the home's: its host, on any port, or a name below it, such as
 * `admin.` in front. All programs of one machine share loopback, so there the port decides.
 */
export function isOnHostOf(homeUrl: string, guardianUrl: string): boolean {
  if (isLoopbackUrl(homeUrl)) return isLoopbackUrl(guardianUrl) && new URL(homeUrl).port === new URL(guardianUrl).port;
  return `.${hostOf(homeUrl)}`.endsWith(`.${hostOf(guardianUrl)}`);
}
