/** Lets an owner stop a claim. */
import {
  backupIdField,
  decodeLink,
  parseEnvelope,
  parseEnvelopeOf,
  signStatement,
  statementIdField,
  type FederationId,
  type ParsedStatement,
} from '@wardkeep/protocol/internal';
import { federationTime } from '../core/clock-correction.js';
import {
  ClientError,
  getFederationState,
  InputError,
  readState,
  RefusedError,
  type ClientContext,
  type DeviceState,
  type GuardianOutcome,
} from '../core/index.js';
import { isPendingError } from '../core/not-done.js';
import { sendUnconfirmed } from '../core/send-unconfirmed.js';
import { beginOperation } from '../core/spare-time.js';
import { findActs } from './acts/pending-acts.js';
import { sendAct } from './acts/send-act.js';
import { getOwnerKey } from './owner-key.js';

/** Input to {@link veto}, as `checkUp` reports it. */
export interface VetoInput {
  readonly claimId: string;
  readonly backupId: string;
  /** Optional if the device has joined only one federation. */
  readonly federationId?: FederationId;
}

/** One guardian's outcome of a {@link veto}. */
export interface VetoOutcome extends GuardianOutcome {
  /** Set on every outcome if guardians have overridden this key. The veto is stored, but stops the claim only if they revoke that. */
  readonly isVoid?: true;
}

/**
 * Stops a claim on all of this owner's backups, also after it has opened one. Succeeds once q guardians accept; the rest
 * are then too few to issue tickets. Send one for each listed backup, because a device can hold unrelated keys.
 *
 * The veto is always sent, even to nodes that this device does not believe. Unless guardians confirm or refuse it, it stays
 * pending, and every check-up sends it again.
 *
 * @example
 * ```ts
 * const { claims } = await checkUp(context);
 * for (const { claimId, backupId } of claims) {
 *   const outcomes = (await ownerDisowns(claimId)) ? await veto(context, { claimId, backupId }) : [];
 *   if (outcomes.some(({ isVoid }) => isVoid)) console.warn('not stopped: call your guardians');
 * }
 * ```
 * @returns each guardian's outcome; those that were offline get the veto by replication. With `isVoid`, the claim is not stopped
 * @throws InputError NOT_ENROLLED if this device is not the owner; INPUT_INVALID
 * @throws RefusedError such as OWNER_KEY_REPLACED; TooFewGuardiansError, FederationSplitError. See `ClientError.isPending`
 */
export async function veto(context: ClientContext, input: VetoInput): Promise<readonly VetoOutcome[]> {
  context = await beginOperation(context);
  const claimId = statementIdField.safeParse(input.claimId);
  const backupId = backupIdField.safeParse(input.backupId);
  if (!claimId.success || !backupId.success)
    throw new InputError('INPUT_INVALID', 'claimId or backupId is malformed: use the ids from a check-up');
  const state = await readState(context);
  const stored = state.backups.find(
    (each) => each.backupId === backupId.data && each.federationId === (input.federationId ?? each.federationId),
  );
  if (stored === undefined) throw new InputError('NOT_ENROLLED', 'this device owns no such backup');
  const { federationId, ownerKey } = stored;
  const subject = { claimId: claimId.data, backupId: backupId.data };
  const earlier = storedVetoesOf(state, federationId).findLast(
    ({ body }) => body.claimId === subject.claimId && body.backupId === subject.backupId,
  );
  // Guardians accept a veto of any date and epoch, so it waits neither for their time nor for their config.
  const fields = {
    ...{ type: 'veto' as const, version: 1 as const, federationId, signer: { role: 'owner' as const, key: ownerKey } },
    ...{ epoch: getFederationState(state, federationId).highestEpoch, issuedAt: federationTime(context, stored) },
  };
  const { text } = earlier ?? signStatement<'veto'>({ ...fields, ...subject }, getOwnerKey(state, stored).key);
  return deliver(context, federationId, text);
}

/**
 * Stops a claim that a check-up cannot show, as when guardians were restored from files older than their last reshare. It vetoes
 * for every backup of the device, and guardians refuse those that the claim does not cover.
 *
 * @example
 * ```ts
 * await vetoFromWarning(context, await askOwner('Paste the link from the warning'));
 * ```
 * @param warning - the link in a warning mail, or the claim's id
 * @returns each guardian's outcome for each backup that the claim covers
 * @throws as {@link veto}; RefusedError only if guardians refuse it for every backup
 */
export async function vetoFromWarning(context: ClientContext, warning: string): Promise<readonly VetoOutcome[]> {
  const claimId = findWarnedClaim(warning);
  if (claimId === null)
    throw new InputError('INPUT_INVALID', 'give the whole link from the warning, or the whole id of the claim');
  const { backups } = await readState(context);
  if (backups.length === 0) throw new InputError('NOT_ENROLLED', 'this device owns no backup');
  const results = await Promise.allSettled(
    backups.map(({ federationId, backupId }) => veto(context, { claimId, backupId, federationId })),
  );
  const errors = results.flatMap((each): unknown[] => (each.status === 'rejected' ? [each.reason] : []));
  for (const error of errors) if (!(error instanceof RefusedError)) throw error;
  if (errors.length === results.length) throw errors[0];
  return results.flatMap((each) => (each.status === 'fulfilled' ? each.value : []));
}

/** The id in a warning's link, or a bare one; null if the text has none. Mail programs encode links, and break their lines. */
export function findWarnedClaim(warning: string): string | null {
  const plain = decodeLink(warning).replace(/[\s\p{Cf}]/gu, '');
  return statementIdField.safeParse(/[?&]claim=([\w-]+)/.exec(plain)?.[1] ?? plain).data ?? null;
}

/** The vetoes that the present keys of this device's backups have signed, done or pending, oldest first for each backup. */
export const storedVetoesOf = (state: DeviceState, federationId: FederationId): ParsedStatement<'veto'>[] =>
  state.backups
    .filter((backup) => backup.federationId === federationId)
    .flatMap(({ backupId, ownerKey, recentStatements = [] }) => {
      const pending = findActs(state, { type: 'veto', backupId }).map(({ statement }) => statement);
      return [...new Set([...recentStatements, ...pending])].filter((text) => {
        const { body } = parseEnvelope(text);
        return body.type === 'veto' && body.signer.key === ownerKey;
      });
    })
    .map((text) => parseEnvelopeOf(text, 'veto'));

/** A veto that q guardians have accepted. */
export interface DoneVeto {
  readonly claimId: string;
  readonly backupId: string;
  /** In milliseconds since 1970. */
  readonly signedAt: number;
  /** Whether it is less than a week old, by the guardians' time. */
  readonly isRecent: boolean;
}

const RECENT_MS = 7 * 86_400_000;

export const doneVetoesOf = (context: ClientContext, state: DeviceState): DoneVeto[] =>
  state.federations
    .flatMap(({ federationId }) => storedVetoesOf(state, federationId))
    .filter(({ id }) => findActs(state, { actId: id }).length === 0)
    .map(({ body }) => ({
      claimId: body.claimId,
      backupId: body.backupId,
      signedAt: body.issuedAt,
      isRecent: federationTime(context, body) < body.issuedAt + RECENT_MS,
    }));

/** Sends the pending vetoes once more. Those that fail again stay pending, which is how the failure is reported. */
export async function resendPendingVetoes(context: ClientContext, federationId?: FederationId): Promise<void> {
  const pending = findActs(await readState(context), { type: 'veto', ...(federationId && { federationId }) });
  await resendVetoes(
    context,
    pending.map(({ statement }) => parseEnvelopeOf(statement, 'veto')),
  );
}

/** Sends each veto once. The next check-up shows whether its claim still runs. */
export async function resendVetoes(context: ClientContext, vetoes: readonly ParsedStatement<'veto'>[]): Promise<void> {
  const once = { ...context, patience: { ...context.patience, retries: 0 } };
  await Promise.all(
    vetoes.map(({ body, text }) =>
      deliver(once, body.federationId, text).catch((error: unknown) => {
        if (!(error instanceof ClientError)) throw error;
      }),
    ),
  );
}

async function deliver(context: ClientContext, federationId: FederationId, text: string) {
  try {
    return await sendAct(context, { statement: text });
  } catch (error) {
    if (isPendingError(error) && !(error instanceof RefusedError)) await sendUnconfirmed(context, federationId, [text]);
    throw error;
  }
}
