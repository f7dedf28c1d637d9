import type { VetoOutcome } from '@wardkeep/client/internal';
import { isClosedStatus } from '@wardkeep/protocol/internal';
import { CliError } from '../command/cli-error.js';
import { matchesWords } from '../terminal/confirm.js';
import { joinLines } from '../terminal/safe-terminal.js';
import type { Terminal } from '../terminal/terminal.js';
import type { OwnerClaimView } from './check-up.view.js';
import { OVERRIDE_ADVICE } from './overridden.view.js';

export const MIN_ID_PREFIX = 6;

/**
 * Selects the named claim, or the only one that has not ended, with every backup that it is on.
 *
 * @param claims - One entry for each claim and backup.
 * @param unconfirmed - The claims whose vetoes were pending, which may have ended only just now.
 * @throws CliError USAGE, AMBIGUOUS
 */
export function chooseClaim(
  claims: readonly Pick<OwnerClaimView, 'claimId' | 'backupId' | 'words' | 'status'>[],
  named: string | undefined,
  backup: string | undefined,
  unconfirmed: readonly string[] = [],
): { readonly claimId: string; readonly backupIds: readonly [string, ...string[]] } {
  if (named !== undefined && named.length < MIN_ID_PREFIX)
    throw new CliError('USAGE', `a claim id prefix needs at least ${String(MIN_ID_PREFIX)} characters`);
  const matching = claims.filter(
    (claim) => (backup === undefined || claim.backupId === backup) && isNamed(claim, named),
  );
  const running = matching.filter(({ claimId }) =>
    matching.some((each) => each.claimId === claimId && !isClosedStatus(each.status)),
  );
  const ended = matching.filter(({ claimId }) => named !== undefined || unconfirmed.includes(claimId));
  const [one, ...others] = running.length > 0 ? running : ended;
  // Guardians list a claim only once one of them has voted on it, so the claim that she means may be missing.
  if (one === undefined && matching.length > 0)
    throw new CliError(
      'USAGE',
      'nothing was vetoed: the claims that guardians list have ended; if you were warned of a new one, pass the link from the warning',
    );
  if (one === undefined)
    throw new CliError(
      'USAGE',
      'no guardian reports such a claim on your backups; if you were warned of one, call your guardians, who can reject it',
    );
  if (others.some(({ claimId }) => claimId !== one.claimId))
    throw new CliError(
      'AMBIGUOUS',
      'several claims match: specify one by its id or six words, which wardkeep check-up lists',
    );
  return { claimId: one.claimId, backupIds: [one.backupId, ...others.map(({ backupId }) => backupId)] };
}

const isNamed = ({ claimId, words }: Pick<OwnerClaimView, 'claimId' | 'words'>, named: string | undefined): boolean =>
  named === undefined || matchesWords(words, named) || claimId.startsWith(named);

/** Whether guardians list the claim that she names. If she names none, any counts that is running or whose veto was pending. */
export const listsClaim = (...[claims, named, backup, unconfirmed = []]: Parameters<typeof chooseClaim>): boolean =>
  claims.some(
    (claim) =>
      (backup === undefined || claim.backupId === backup) &&
      isNamed(claim, named) &&
      (named !== undefined || !isClosedStatus(claim.status) || unconfirmed.includes(claim.claimId)),
  );

/**
 * Submits a veto for each backup, because a device can hold unrelated keys. One that fails does not leave the others open.
 *
 * @throws The first failure, after printing the outcome for each backup.
 */
export async function vetoEach<T extends readonly Pick<VetoOutcome, 'isVoid'>[]>(
  backupIds: readonly string[],
  submit: (backupId: string) => Promise<T>,
  terminal: Pick<Terminal, 'err'>,
): Promise<T[]> {
  const results: T[] = [];
  const failures: Error[] = [];
  const lines: string[] = [];
  for (const backupId of backupIds) {
    try {
      const outcomes = await submit(backupId);
      results.push(outcomes);
      const effect = outcomes.some(({ isVoid }) => isVoid)
        ? 'NOT STOPPED: guardians have overridden this key'
        : 'vetoed';
      lines.push(`Backup ${backupId}: ${effect}`);
    } catch (error) {
      if (!(error instanceof Error)) throw error;
      failures.push(error);
      lines.push(`Backup ${backupId}: veto not confirmed: ${error.message}`);
    }
  }
  const [failure] = failures;
  if (failure === undefined) return results;
  if (backupIds.length > 1) terminal.err(joinLines(lines));
  throw failure;
}

/** Describes the effect of an accepted veto on each backup. */
export function vetoLines(
  claims: readonly Pick<OwnerClaimView, 'claimId' | 'backupId' | 'words' | 'status' | 'otherItem'>[],
  { claimId, backupIds }: { readonly claimId: string; readonly backupIds: readonly string[] },
  isVoid = false,
): string[] {
  const vetoed = claims.filter((claim) => claim.claimId === claimId && backupIds.includes(claim.backupId));
  if (isVoid)
    return [
      'NOT STOPPED: your veto is stored, but guardians have overridden this key.',
      OVERRIDE_ADVICE,
      ...vetoed
        .filter(({ status }) => status === 'released')
        .map(({ backupId }) => `The claim has already opened backup ${backupId}: move your funds.`),
    ];
  const others = claims.filter(
    (each) => each.claimId !== claimId && !isClosedStatus(each.status) && each.status !== 'released',
  );
  const stillOpen = new Set(others.map(({ words }) => words.join(' ')));
  return [
    ...vetoed.map(({ words, backupId, status }) =>
      status === 'released'
        ? `Vetoed, but the claim has already opened backup ${backupId}: move your funds and call your guardians.`
        : isClosedStatus(status) && status !== 'vetoed'
          ? `The claim “${words.join(' ')}” on backup ${backupId} had already ended: it is ${status}. If you were warned of a new one, pass the link from the warning.`
          : `Vetoed: the claim “${words.join(' ')}” cannot open backup ${backupId}.`,
    ),
    ...(vetoed.some(({ otherItem }) => otherItem)
      ? ['It can no longer reach the items that your former device holds.']
      : []),
    ...[...stillOpen].map((words) => `STILL OPEN: another claim. Unless it is yours: wardkeep veto "${words}"`),
    'If you made backups on another device with its own keys, veto the claim there too.',
  ];
}
