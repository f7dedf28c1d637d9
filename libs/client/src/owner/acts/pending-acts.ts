/**
 * The signed acts whose outcome is open, and what settling one changes in the device state (docs/adr/devices.md). An act is
 * stored before it is sent. It leaves the list when it is done, when it is proven not done, or when a later act overtakes it.
 */
import { memoize } from '@wardkeep/crypto/internal';
import {
  deletionTakesEffectAt,
  parseEnvelope,
  parseEnvelopeOf,
  type BackupId,
  type Body,
  type FederationId,
  type StatementId,
} from '@wardkeep/protocol/internal';
import type { DeviceState, StoredAct, StoredBackup } from '../../core/index.js';
import { policyNumberOf, stagedAbove } from '../enrolment/staged-policies.js';

/** The type of an act's statement. `policy` is any change of conditions, heirs or address. */
export type ActType = 'veto' | 'check-in' | 'deletion' | 'erasure-request' | 'policy' | 'claim' | 'join' | 'withdraw';

/** A signed act that too few guardians have confirmed. It may take effect at any time, and cannot be discarded. */
export interface PendingAct {
  /** Identifies the act for `resendAct` and `undoChange`. */
  readonly actId: string;
  readonly type: ActType;
  readonly federationId: FederationId;
  /** The item that an owner's act concerns; null for a claimant's or an heir's act. */
  readonly backupId: BackupId | null;
  /** The claim that it opens, joins, withdraws or vetoes; otherwise null. */
  readonly claimId: StatementId | null;
  /** In milliseconds since 1970. */
  readonly signedAt: number;
  /** The call that reverses it; null if there is none. */
  readonly reversedBy: 'renew' | 'undoChange' | 'withdrawClaim' | null;
}

/** The limit applies per backup. */
const MAX_RECENT_STATEMENTS = 64;

/** A veto from a warning makes one act for each item, and each of them searches all. */
const parseOnce = memoize((text) => parseEnvelope(text), 64);

/** The type that a stored act has by construction. */
const parseAct = ({ statement }: StoredAct) => parseOnce(statement) as { id: StatementId; body: Body<ActType> };

export function describeAct(act: StoredAct): PendingAct {
  const { id, body } = parseAct(act);
  const { type, federationId, issuedAt: signedAt } = body;
  const undo = act.replaces === undefined ? null : 'undoChange';
  return {
    ...{ actId: id, type, federationId, signedAt },
    backupId: 'backupId' in body ? body.backupId : null,
    claimId: 'claimId' in body ? body.claimId : type === 'claim' ? id : null,
    reversedBy: type === 'deletion' ? 'renew' : type === 'claim' ? 'withdrawClaim' : undo,
  };
}

type Acts = Pick<DeviceState, 'pendingActs'>;
type Subject = { readonly type?: ActType } & Partial<
  Record<'actId' | 'federationId' | 'backupId' | 'claimId', string | null>
>;

const isAbout = (act: PendingAct, subject: Subject): boolean =>
  Object.entries(subject).every(([name, value]) => act[name as keyof Subject] === value);

/** The pending acts that match all of `subject`, oldest first. */
export const findActs = ({ pendingActs = [] }: Acts, subject: Subject): StoredAct[] =>
  pendingActs.filter((act) => isAbout(describeAct(act), subject));

/**
 * Lists the acts that this device has sent, and that too few guardians have confirmed, oldest first. Show each until it is gone.
 * Of several with one type and subject it lists the last, which overtakes the others once it is done.
 *
 * @example
 * ```ts
 * for (const { type, signedAt } of pendingActsOf(await readState(context))) console.warn(`not confirmed: ${type}`, signedAt);
 * ```
 */
export function pendingActsOf({ pendingActs = [] }: Acts): PendingAct[] {
  const acts = pendingActs.map(describeAct);
  return acts.filter(
    ({ type, backupId, claimId }, at) =>
      !acts.slice(at + 1).some((later) => isAbout(later, { type, backupId, claimId })),
  );
}

export function withoutActs(state: DeviceState, gone: readonly StoredAct[]): DeviceState {
  const left = (state.pendingActs ?? []).filter((act) => gone.every(({ statement }) => statement !== act.statement));
  return { ...state, pendingActs: left.length === 0 ? undefined : left };
}

/** Stores an act. Earlier ones about the same subject stay until it is done, because it may yet be refused. */
export function withAct(state: DeviceState, act: StoredAct): DeviceState {
  const { pendingActs = [] } = state;
  if (pendingActs.some(({ statement }) => statement === act.statement)) return state;
  return { ...state, pendingActs: [...pendingActs, act] };
}

/** The backup with the newest policy that this device has sent. A further change builds on that, or it would undo it unasked. */
export function withPendingPolicy(state: Acts, stored: StoredBackup): StoredBackup {
  const policy = findActs(state, { type: 'policy', backupId: stored.backupId }).at(-1)?.statement;
  return policy !== undefined && policyNumberOf({ policy }) > policyNumberOf(stored) ? { ...stored, policy } : stored;
}

/**
 * Records that guardians hold an act, which also overtakes the earlier ones of its type and subject.
 *
 * @param acceptedAt - the latest time at which they can have got it, in milliseconds since 1970
 */
export function withActDone(state: DeviceState, act: StoredAct, acceptedAt: number): DeviceState {
  const { type, backupId, claimId } = describeAct(act);
  const alike = findActs(state, { type, backupId, claimId });
  const at = alike.findIndex(({ statement }) => statement === act.statement);
  // Another tab has settled it meanwhile, or a renewal has overtaken it.
  if (at === -1) return state;
  const backups = state.backups.map((each) => (each.backupId === backupId ? applied(each, act, acceptedAt) : each));
  return { ...withoutActs(state, alike.slice(0, at + 1)), backups };
}

function applied(backup: StoredBackup, act: StoredAct, acceptedAt: number): StoredBackup {
  const { body } = parseAct(act);
  if (body.type === 'erasure-request') return backup;
  if (body.type === 'policy') {
    if (body.number < policyNumberOf(backup)) return backup;
    return { ...backup, policy: act.statement, stagedPolicies: stagedAbove(backup, body.number) };
  }
  const recentStatements = [...new Set([...(backup.recentStatements ?? []), act.statement])];
  const recorded = { ...backup, recentStatements: recentStatements.slice(-MAX_RECENT_STATEMENTS) };
  if (body.type !== 'deletion') return recorded;
  const endsAt = deletionTakesEffectAt(acceptedAt, parseEnvelopeOf(backup.manifest, 'manifest').body.header);
  return { ...recorded, endsAt, identity: undefined, newIdentity: undefined };
}

/** Forgets an act that is proven not done. The keys of a claim or join that no guardian holds go with it. */
export const withActNotDone = (state: DeviceState, act: StoredAct): DeviceState => ({
  ...withoutActs(state, [act]),
  claims: state.claims.filter(({ claim }) => claim !== act.statement),
  joins: state.joins.filter(({ join }) => join !== act.statement),
});

/** Forgets what a committed version has overtaken: lower policies, and the deletions from before its commit. */
export function withoutRenewedActs(
  state: DeviceState,
  version: Pick<StoredBackup, 'backupId' | 'policy'>,
  committedAt: number,
): DeviceState {
  const overtaken = findActs(state, { backupId: version.backupId }).filter((act) => {
    const { body } = parseAct(act);
    if (body.type === 'policy') return body.number <= policyNumberOf(version);
    return body.type === 'deletion' && body.issuedAt <= committedAt;
  });
  return withoutActs(state, overtaken);
}
