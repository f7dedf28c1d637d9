import {
  haveSameOwner,
  readState,
  type StoredBackup,
  type ClientContext,
  type DeviceState,
} from '@wardkeep/client/internal';
import { parseEnvelopeOf } from '@wardkeep/protocol/internal';
import { CliError } from '../command/cli-error.js';
import type { Terminal } from '../terminal/terminal.js';
import { formatTime } from '../terminal/time.js';
import type { KnownPaths } from './enrol-options.js';

export const OWN_BACKUP_OPTION = {
  '--backup <id>': 'backup id or label; required if this state folder has several',
} as const;

/**
 * Selects the named backup, or the only one.
 *
 * @throws CliError USAGE, AMBIGUOUS
 */
export async function chooseOwnBackup(context: ClientContext, named: string | undefined): Promise<StoredBackup> {
  const { backups } = await readState(context);
  const [one, ...others] = matching(backups, named);
  if (one === undefined) throw new CliError('USAGE', 'this folder has no such backup: see wardkeep check-up');
  if (others.length > 0) throw new CliError('AMBIGUOUS', 'this folder has several backups: select one with --backup');
  return one;
}

/**
 * Selects the named backup, or any one if all are the same person's.
 *
 * @throws CliError USAGE, AMBIGUOUS
 */
export async function chooseOwner(context: ClientContext, named: string | undefined): Promise<StoredBackup> {
  const [one, ...others] = (await readState(context)).backups.filter(({ endsAt }) => endsAt === undefined);
  if (named !== undefined || one === undefined) return chooseOwnBackup(context, named);
  const now = context.clock.now();
  if (others.every((each) => each.federationId === one.federationId && haveSameOwner(one, each, now))) return one;
  throw new CliError('AMBIGUOUS', 'this folder may have several owners: select any one of your backups with --backup');
}

type Named = Pick<StoredBackup, 'backupId' | 'label'> & { readonly manifest?: string };

/**
 * Selects the named pending enrolment, or the only one. A renewal also answers to its backup's present label.
 *
 * @returns undefined if none is pending
 * @throws CliError USAGE, AMBIGUOUS
 */
export function choosePending<Pending extends Named>(
  { backups, enrolments }: { readonly backups: readonly Named[]; readonly enrolments: readonly Pending[] },
  named: string | undefined,
): Pending | undefined {
  if (enrolments.length === 0) return undefined;
  const ids = matching([...backups, ...enrolments], named).map(({ backupId }) => backupId);
  const [one, ...others] = enrolments.filter(({ backupId }) => ids.includes(backupId));
  if (one === undefined) throw new CliError('USAGE', 'nothing is pending for that backup: see wardkeep check-up');
  if (others.length > 0)
    throw new CliError('AMBIGUOUS', 'several are pending: select one with wardkeep renew --resume --backup ID');
  return one;
}

/** The named enrolment, if it was never finished and no backup has that name. */
export function findUnfinished({ backups, enrolments }: DeviceState, named: string | undefined): Named | undefined {
  if (matching(backups, named).length > 0) return undefined;
  const first = enrolments.filter(({ backupId }) => backups.every((each) => each.backupId !== backupId));
  const [one, ...others] = matching(first, named);
  return others.length === 0 ? one : undefined;
}

/** Falls back to the label that `check-up` shows for a backup that has none. */
function matching<Item extends Named>(items: readonly Item[], named: string | undefined): Item[] {
  const found = items.filter(
    ({ backupId, label }) => named === undefined || backupId === named || (label !== '' && label === named),
  );
  if (found.length > 0) return found;
  const stored = items.filter((each): each is Item & { manifest: string } => each.manifest !== undefined);
  return stored.filter((each) => shownLabel(each, willIdsOf([each])) === named);
}

/** Reads a backup's paths and unlock method from its manifest. */
export function pathsOf(manifest: string): KnownPaths {
  const { recovery, inheritance } = parseEnvelopeOf(manifest, 'manifest').body.header.paths;
  const openers = inheritance === undefined ? 'recovery' : recovery === undefined ? 'inheritance' : 'both';
  const lock = recovery?.unlock === 'name' ? 'name' : 'memorable';
  return { openers, ...(recovery && { lock }), unlock: inheritance?.unlock ?? null };
}

/** A change of conditions does not cancel a deletion. */
export function warnIfDeleted(endsAt: number | undefined, terminal: Pick<Terminal, 'err'>): void {
  if (endsAt === undefined) return;
  terminal.err(
    `Warning: this backup is DELETED from ${formatTime(endsAt)}, also for heirs, even with this change. To keep it: wardkeep renew\n`,
  );
}

export const willIdsOf = (backups: readonly Pick<StoredBackup, 'backupId' | 'manifest'>[]): string[] =>
  backups.filter(({ manifest }) => pathsOf(manifest).openers === 'inheritance').map(({ backupId }) => backupId);

/** A will that was taken over has no label, because that is encrypted with its content. */
export const shownLabel = (
  { backupId, label }: Readonly<Record<'backupId' | 'label', string>>,
  willIds: readonly string[],
): string => label || (willIds.includes(backupId) ? 'Will' : 'Backup');
