/** Fixture for merges: device states with a generated history. The statements parse, but their signatures do not verify. */
import { canonicalize, generateSigningKeyPair, SecretBytes } from '@wardkeep/crypto/internal';
import { parseEnvelope, publicKeyText, toMembershipRecord, type BackupId } from '@wardkeep/protocol/internal';
import { buildFederation, sampleStatements, seededRng } from '@wardkeep/testing';
import { dropClaim } from '../../claimant/drop-claim.js';
import { eraseBlinds } from '../../claimant/claim/erased-secrets.js';
import { changeState, encodeDeviceState, memoryStore, readState } from '../../core/index.js';
import type { DeviceState, StoredBackup, StoredClaim, StoredEnrolment } from '../../core/index.js';
import { EMPTY_STATE } from '../../core/state/device-state.js';
import { findActs, withAct, withActDone, withPendingPolicy } from '../../owner/acts/pending-acts.js';
import { highestPolicyNumber, policyNumberOf, withStagedPolicies } from '../../owner/enrolment/staged-policies.js';
import { discardPending, saveBackup } from '../../owner/enrolment/stored-enrolment.js';
import { findOwnerKey } from '../../owner/owner-key.js';
import { clientContext, systemClock } from '../../core/context.js';

export const federation = buildFederation({ guardians: 3 });
export const { federationId } = federation.config;
const samples = sampleStatements(federation);

export const JOINED: DeviceState = {
  ...EMPTY_STATE,
  federations: [
    {
      federationId,
      membership: toMembershipRecord(federation.membership),
      announcements: federation.guardians.map(({ announcement }) => announcement.text),
      ...{ highestEpoch: 1, joinedAt: 1, checkedAt: 2, token: null },
    },
  ],
};

/** A sample statement with other fields. */
export function statement(type: keyof typeof samples, fields: object): StoredBackup['policy'] {
  const { body, signatures } = JSON.parse(samples[type].text);
  return canonicalize({ body: { ...body, ...fields }, signatures });
}

export const STEPS = [
  ...['enrol', 'renew', 'commit', 'dropEnrolment', 'policy', 'veto', 'check-in', 'deletion', 'confirm'],
  ...['claim', 'guess', 'eraseBlinds', 'finish', 'dropClaim', 'join', 'mail', 'expose', 'answer'],
] as const;
/** A step, and a number that picks the item, claim or act. */
export type Step = readonly [(typeof STEPS)[number], number];

/** @param start - the time of the first step, which also seeds the keys. Histories that start apart share no key or item */
export async function after(from: DeviceState, steps: readonly Step[], start: number): Promise<DeviceState> {
  const store = memoryStore(encodeDeviceState(from));
  for (const [at, [name, pick]] of steps.entries()) {
    const now = start + at;
    const context = clientContext({ store, clock: { ...systemClock, now: () => now } });
    const state = await readState(context);
    const [pending, claim] = [state.enrolments, [...state.claims, ...state.joins]].map((all) => all[pick % all.length]);
    if (name === 'commit' && pending) await saveBackup(context, pending as StoredEnrolment);
    else if (name === 'dropEnrolment' && pending) await discardPending(context, pending as StoredEnrolment);
    else if (name === 'dropClaim' && claim) await dropClaim(context, (claim as StoredClaim).claimId);
    else await changeState(context, (old) => claimantStep(ownerStep(old, name, pick, now), name, pick, now));
  }
  return readState({ store });
}

const secretAt = (now: number, bytes = 32): SecretBytes => SecretBytes.random(seededRng(String(now)), bytes);
const idAt = (now: number) => parseEnvelope(statement('veto', { issuedAt: now })).id;

function versionOf(item: Pick<StoredBackup, 'backupId' | 'backupVersion' | 'ownerKey'>, number: number, now: number) {
  const { backupId, backupVersion, ownerKey } = item;
  return {
    ...{ federationId, backupId, backupVersion, ownerKey, label: 'wallet', startedAt: now, commit: null },
    manifest: statement('manifest', { issuedAt: now }),
    epochPart: samples['epoch-part'].text,
    policy: statement('policy', { backupId, number, issuedAt: now, signer: { role: 'owner', key: ownerKey } }),
    ...{ parcels: [], policyParcels: [], payload: 'AAAA', receipts: [] },
  };
}

function ownerStep(state: DeviceState, name: Step[0], pick: number, now: number): DeviceState {
  if (name === 'enrol') {
    const pair = generateSigningKeyPair(seededRng(String(now)));
    const fresh = { federationId, key: publicKeyText(pair), seed: pair.seed(), createdAt: now };
    const owner = findOwnerKey(state, federationId)?.stored ?? fresh;
    const backupId = `${idAt(now).slice(0, 21)}A` as BackupId;
    const enrolments = [...state.enrolments, versionOf({ backupId, backupVersion: 1, ownerKey: owner.key }, 1, now)];
    return { ...state, owners: owner === fresh ? [fresh] : state.owners, enrolments };
  }
  if (name === 'confirm') {
    const act = state.pendingActs?.[pick % state.pendingActs.length];
    return act === undefined ? state : withActDone(state, act, now);
  }
  const item = state.backups[pick % state.backups.length];
  if (item === undefined) return state;
  const { backupId, ownerKey } = item;
  const number = Math.max(highestPolicyNumber(item), policyNumberOf(withPendingPolicy(state, item))) + 1;
  const signed = { backupId, issuedAt: now, signer: { role: 'owner', key: ownerKey } };
  if (name === 'renew' && state.enrolments.every((each) => each.backupId !== backupId)) {
    const renewal = versionOf({ ...item, backupVersion: item.backupVersion + 1 }, number, now);
    return withStagedPolicies({ ...state, enrolments: [...state.enrolments, renewal] });
  }
  if (name === 'policy') return withAct(state, { statement: statement(name, { ...signed, number }) });
  if (name === 'veto') return withAct(state, { statement: statement(name, { ...signed, claimId: idAt(now) }) });
  if (name === 'check-in' || (name === 'deletion' && findActs(state, { type: name, backupId }).length === 0))
    return withAct(state, { statement: statement(name, signed) });
  if (name === 'answer')
    return { ...state, exposures: state.exposures?.map((each) => ({ ...each, isAnswered: true })) };
  if (name !== 'expose') return state;
  const exposure = { federationId, backupId, claimId: idAt(now), kind: 'recovery', learnedAt: now } as const;
  return { ...state, exposures: [...(state.exposures ?? []), exposure] };
}

function claimantStep(state: DeviceState, name: Step[0], pick: number, now: number): DeviceState {
  const secret = secretAt(now);
  if (name === 'claim') {
    const claim = statement('claim', { issuedAt: now });
    const keys = { signingSeed: secret, sealingSeed: secret, lookupId: secret };
    const lists = { parcels: [], attempts: [], takeOvers: [], documents: [], evidenceLists: [] };
    const opened = { federationId, claimId: parseEnvelope(claim).id, claim, keys, openedAt: now, ...lists };
    return withAct({ ...state, claims: [...state.claims, opened] }, { statement: claim });
  }
  if (name === 'join') {
    const [claimId, join] = [idAt(now), statement('join', { issuedAt: now, claimId: idAt(now) })];
    const joined = { federationId, claimId, join, parcels: [], signingSeed: secret, joinedAt: now };
    return { ...state, joins: [...state.joins, joined] };
  }
  if (name === 'mail')
    return {
      ...state,
      mails: [...state.mails, { address: `${String(now)}@example.org`, code: null, confirmedAt: now }],
    };
  if (name === 'eraseBlinds') return eraseBlinds(state, () => 'erased');
  const change = (claim: StoredClaim): StoredClaim => {
    const [alpha] = samples['epoch-part'].body.paths.recovery!.oprfCommitments;
    const guess = { manifestId: idAt(0), path: 'recovery', alpha: alpha!, blind: secret, status: 'wrong' } as const;
    if (name === 'finish') return { ...claim, keys: null };
    const isGuessing = name === 'guess' && claim.keys !== null;
    return isGuessing
      ? { ...claim, attempts: [...claim.attempts, { ...guess, attempt: claim.attempts.length + 1 }] }
      : claim;
  };
  return { ...state, claims: state.claims.map((each, at, all) => (at === pick % all.length ? change(each) : each)) };
}
