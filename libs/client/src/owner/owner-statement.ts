/** Submits an owner's check-in or deletion. */
import {
  parseEnvelope,
  type BackupId,
  type FederationId,
  type ParsedStatement,
  publicKeyText,
} from '@wardkeep/protocol/internal';
import {
  changeState,
  InputError,
  openFederation,
  readState,
  TooFewGuardiansError,
  type ClientContext,
  type DeviceState,
  type GuardianOutcome,
  type JoinedFederation,
  type StoredBackup,
} from '../core/index.js';
import { submitToQuorum } from '../core/submit.js';
import { isSameBackup } from './same-backup.js';
import { type DeviceOwnerKey, getOwnerKey } from './owner-key.js';

/** A backup that this device owns, with its owner key. */
interface OwnBackup {
  readonly federation: JoinedFederation;
  readonly key: DeviceOwnerKey['key'];
  readonly owner: DeviceOwnerKey;
  readonly stored: StoredBackup;
}

type OwnerStatement = ParsedStatement<'check-in'> | ParsedStatement<'deletion'>;

/** Milliseconds for which a repeat resends the stored statement; nodes take one check-in a minute. */
const RESEND_WINDOW_MS = 60_000;
/** The limit applies per backup. */
const MAX_STORED_STATEMENTS = 64;

/**
 * @param federationId - optional if the device has joined only one
 * @throws InputError NOT_JOINED, NOT_ENROLLED
 */
export async function openOwnBackup(
  context: ClientContext,
  backupId: BackupId,
  federationId?: FederationId,
): Promise<OwnBackup> {
  const federation = await openFederation(context, federationId);
  const state = await readState(context);
  const stored = state.backups.find((each) => isSameBackup(each, { federationId: federation.federationId, backupId }));
  if (stored === undefined) throw new InputError('NOT_ENROLLED', 'this device owns no such backup');
  const owner = getOwnerKey(state, stored);
  return { federation, key: owner.key, owner, stored };
}

/** The fields common to all owner statements. */
export function ownerStatementFields({ federation, key }: Pick<OwnBackup, 'federation' | 'key'>, issuedAt: number) {
  const { config, federationId } = federation;
  const signer = { role: 'owner' as const, key: publicKeyText(key) };
  return { version: 1 as const, federationId, epoch: config.epoch, signer, issuedAt };
}

interface SubmissionResult {
  /** Time at which the statement was first signed, in milliseconds since 1970. */
  readonly at: number;
  /** Guardians that were offline get the statement by replication. */
  readonly outcomes: readonly GuardianOutcome[];
}

/**
 * Submits an owner's statement to all guardians and requires q to accept. The rest are then too few to act against it,
 * and it survives a reshare (docs/protocol/reshare.md). A retry resends the stored statement, so guardians see a
 * duplicate and not a second one.
 *
 * @throws RefusedError if guardians agree on a rejection; TooFewGuardiansError if fewer than q accept
 */
export async function submitOwnerStatement(
  context: ClientContext,
  own: OwnBackup,
  statement: OwnerStatement,
): Promise<SubmissionResult> {
  const earlier = findResendable(own.stored.recentStatements ?? [], statement);
  if (earlier === null) await changeState(context, (state) => withStatement(state, own.stored, statement.text));
  const { text, body } = earlier ?? statement;
  try {
    return { at: body.issuedAt, outcomes: await submitToQuorum(context, own.federation, { text }) };
  } catch (error) {
    // A stored check-in ends the reminders to check in, so it stays only if a guardian is known to have it.
    const isHeld = earlier !== null || (error instanceof TooFewGuardiansError && error.got > 0);
    if (body.type === 'check-in' && !isHeld) await forgetStatement(context, text);
    throw error;
  }
}

function findResendable(texts: readonly string[], { body }: OwnerStatement): OwnerStatement | null {
  for (const text of texts.toReversed()) {
    const earlier = parseEnvelope(text) as OwnerStatement;
    const age = body.issuedAt - earlier.body.issuedAt;
    const isSame = earlier.body.type === body.type && earlier.body.signer.key === body.signer.key;
    if (isSame && age >= 0 && age < RESEND_WINDOW_MS) return earlier;
  }
  return null;
}

/** Adds a statement to the recent ones of a backup, unless it is among them. */
export function withStatement(state: DeviceState, stored: StoredBackup, text: string): DeviceState {
  const backups = state.backups.map((backup) => {
    const recentStatements = [...new Set([...(backup.recentStatements ?? []), text])].slice(-MAX_STORED_STATEMENTS);
    return isSameBackup(backup, stored) ? { ...backup, recentStatements } : backup;
  });
  return { ...state, backups };
}

async function forgetStatement(context: ClientContext, text: string): Promise<void> {
  await changeState(context, (state) => ({
    ...state,
    backups: state.backups.map((backup) => ({
      ...backup,
      recentStatements: backup.recentStatements?.filter((each) => each !== text),
    })),
  }));
}

/** Updates fields of one stored backup. */
export async function changeBackup(
  context: ClientContext,
  stored: StoredBackup,
  change: Partial<StoredBackup>,
): Promise<void> {
  await changeState(context, (state) => ({
    ...state,
    backups: state.backups.map((backup) => (isSameBackup(backup, stored) ? { ...backup, ...change } : backup)),
  }));
}
