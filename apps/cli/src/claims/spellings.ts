/** Recoveries under several spellings of one name. */
import {
  claimStatus,
  ClientError,
  openClaim,
  readState,
  type ClientContext,
  type OpenClaimInput,
} from '@wardkeep/client/internal';
import {
  identityInputOf,
  isClosedStatus,
  MAX_OTHER_SPELLINGS,
  mayShareMeeting,
  otherSpellings,
  verificationWords,
  type IdentityInput,
} from '@wardkeep/protocol/internal';
import type { Terminal } from '../terminal/terminal.js';

export const nameOf = ({ givenNames, surname }: IdentityInput): string => `${givenNames} ${surname}`.trim();

/** Opens a recovery for the likeliest other spellings. A failure is only reported, because the first claim stands. */
export async function openSpellings(context: ClientContext, input: OpenClaimInput, terminal: Terminal) {
  const spellings = otherSpellings(input.identity, context.clock.now());
  const opened = [];
  for (const identity of spellings.slice(0, MAX_OTHER_SPELLINGS)) {
    try {
      const { claimId, words } = await openClaim(context, { ...input, identity });
      opened.push({ claimId, words, identity });
    } catch (error) {
      if (!(error instanceof ClientError)) throw error;
      const outcome = error.isPending === true ? 'A claim is pending (see wardkeep pending)' : 'No claim was opened';
      terminal.err(`${outcome} under the spelling ${nameOf(identity)}: ${error.message}\n`);
    }
  }
  for (const identity of spellings.slice(MAX_OTHER_SPELLINGS))
    terminal.err(`A rarer spelling, which would need its own claim: ${nameOf(identity)}\n`);
  return opened;
}

/** The newest recovery under each spelling of the name in the newest claim, oldest first. */
export async function listSpellings(context: ClientContext) {
  const claims = (await readState(context)).claims.toSorted((a, b) => a.openedAt - b.openedAt);
  const last = claims.at(-1);
  const named = claims.flatMap(({ claimId, sent, federationId }) =>
    sent === undefined || sent.heir !== undefined || federationId !== last?.federationId
      ? []
      : [{ claimId, words: verificationWords(claimId), identity: identityInputOf(sent.identity) }],
  );
  const newest = named.find(({ claimId }) => claimId === last?.claimId);
  if (newest === undefined) return [];
  return named
    .filter((each) => each === newest || mayShareMeeting(each.identity, newest.identity, context.clock.now()))
    .filter((each, _, all) => all.findLast(({ identity }) => nameOf(identity) === nameOf(each.identity)) === each);
}

/** The claim that a command means by default: the spelling with something to restore, or else the first that is live. */
export async function chooseSpelling(context: ClientContext): Promise<string | undefined> {
  const claims = await listSpellings(context);
  if (claims.length < 2) return undefined;
  // A claim that cannot be queried is passed over. If none can, the command's own query reports why.
  const results = await Promise.allSettled(claims.map(({ claimId }) => claimStatus(context, claimId)));
  const live = results
    .flatMap((result) => (result.status === 'fulfilled' ? [result.value] : []))
    .filter(({ status, dispute }) => !isClosedStatus(status) || dispute !== undefined);
  const chosen =
    live.find(({ items = [] }) => items.some(({ isFinished }) => !isFinished)) ??
    live.find(({ backups, wills }) => backups.length > 0 || wills !== undefined) ??
    live.find(({ hasUnmatched }) => hasUnmatched);
  const [first] = live;
  // An approved spelling whose wait still runs may yet find what the first has not.
  const waiting = live.find(({ status, outlook }) => status === 'approved' && outlook !== 'not-found');
  return (chosen ?? (first?.outlook === 'not-found' ? waiting : undefined) ?? first)?.claimId;
}

export function spellingLines(others: Awaited<ReturnType<typeof listSpellings>>): string[] {
  if (others.length === 0) return [];
  return [
    'Other spellings have their own claims. Read their words in the same meeting, and select one with --claim:',
    ...others.map(({ claimId, words, identity }) => `  ${words.join(' ')}  (${claimId})  ${nameOf(identity)}`),
  ];
}

/** Lists the claims that belong with one, if it is among the newest. */
export async function linesBeside(context: ClientContext, claimId: string | undefined): Promise<string[]> {
  const claims = await listSpellings(context);
  const others = claims.filter((each) => each.claimId !== claimId);
  return others.length < claims.length ? spellingLines(others) : [];
}
