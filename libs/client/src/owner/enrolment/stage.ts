/** The first phase of an enrolment: each guardian verifies and stores its parts and signs a receipt. */
import { inSteps } from '@wardkeep/crypto/internal';
import {
  parseEnvelopeOf,
  ProtocolError,
  signInviteUse,
  verifyReceipt,
  type BackupVersion,
  type Receipt,
} from '@wardkeep/protocol/internal';
import {
  collect,
  findStoredBytes,
  getFederationState,
  guardiansOf,
  InputError,
  readState,
  releaseBytes,
  TooFewGuardiansError,
  Transfer,
  quorumError,
  rejectionsWith,
  type ClientContext,
  type StoredEnrolment,
  type JoinedFederation,
  type Outcome,
} from '../../core/index.js';
import { weighKeyRefusals } from './refused-key.js';
import { saveReceipts, versionOf } from './stored-enrolment.js';

/** Members of a rejection that report the guardian's latest numbers. */
export const LATEST_NUMBER_FIELDS = ['latestVersion', 'latestPolicy'] as const;

interface Staging {
  readonly version: BackupVersion;
  readonly receipts: readonly Receipt[];
  readonly outcomes: readonly Outcome<unknown>[];
}

interface StageOptions {
  readonly need: number;
  /** Once q guardians have the version, waits for the rest only as long as the operation can spare, even if it needs them. */
  readonly isBrief?: boolean | undefined;
  /** Called before the error if a new backup can get no quorum of receipts, because the invite is used up. */
  readonly onTurnedAway: () => Promise<void>;
}

/**
 * Stages with every guardian that has no receipt yet. A guardian that already has the version returns the same receipt.
 *
 * @throws TooFewGuardiansError or RefusedError with too few receipts; those received are stored
 */
export async function stage(
  context: ClientContext,
  federation: JoinedFederation,
  stored: StoredEnrolment,
  { need, isBrief = false, onTurnedAway }: StageOptions,
): Promise<Staging> {
  const version = versionOf(stored);
  const saved = await verifySaved(federation, stored, version);
  // A signed commit fixes its set of receipts. A second commit would be an equivocation.
  if (stored.commit !== null) return { version, receipts: saved, outcomes: [] };
  // A guardian that was restored after its receipt may have lost its parts, so it is asked again.
  const known = saved.filter(({ by }) => !federation.membership.isSuperseded(by));
  const guardians = federation.guardians.filter(({ index }) => known.every(({ by }) => by.index !== index));
  const awaited = isBrief ? federation.config.size.approvalThreshold : need;
  const delivery = { version, known, guardians, need, awaited };
  const { receipts, outcomes } = await sendParts(context, federation, stored, delivery);
  if (receipts.length < need) {
    await saveReceipts(context, stored, receipts);
    const [usedUp, ...alike] = rejectionsWith(outcomes, 'INVITE_USED_UP');
    if (
      usedUp !== undefined &&
      stored.backupVersion === 1 &&
      alike.length + 1 >= federation.config.size.rejectionsToClose
    ) {
      await onTurnedAway();
      throw usedUp;
    }
    const missed = { step: 'stage', need, got: receipts.length };
    throw weighKeyRefusals(failureOf(need, receipts.length, outcomes), missed, outcomes, federation.config.size);
  }
  return { version, receipts, outcomes };
}

/**
 * Sends the parts again to guardians that have lost them since their receipt. The signed commit keeps its receipts, so
 * the new ones are not needed: a guardian that then accepts the commit has its parts.
 */
export async function stageAgain(
  context: ClientContext,
  federation: JoinedFederation,
  stored: StoredEnrolment,
  lost: readonly number[],
): Promise<void> {
  const version = versionOf(stored);
  const saved = await verifySaved(federation, stored, version);
  const known = saved.filter(({ by }) => !lost.includes(by.index) && !federation.membership.isSuperseded(by));
  const guardians = guardiansOf(federation, lost);
  await sendParts(context, federation, stored, { version, known, guardians, need: known.length + lost.length });
}

function verifySaved(
  { membership }: JoinedFederation,
  stored: StoredEnrolment,
  version: BackupVersion,
): Promise<Receipt[]> {
  const expected = { configId: membership.current.id, superseded: true };
  return inSteps(() =>
    stored.receipts.map(({ index, receipt }) => verifyReceipt(receipt, membership, version, { ...expected, index })),
  );
}

interface Delivery {
  readonly version: BackupVersion;
  /** The receipts of other guardians. They count towards `need`. */
  readonly known: readonly Receipt[];
  readonly guardians: JoinedFederation['guardians'];
  readonly need: number;
  /** The number of receipts after which it waits only briefly. Defaults to `need`. */
  readonly awaited?: number;
}

async function sendParts(
  context: ClientContext,
  federation: JoinedFederation,
  stored: StoredEnrolment,
  { version, known, guardians: recipients, need, awaited = need }: Delivery,
): Promise<Staging> {
  if (recipients.length === 0) return { version, receipts: known, outcomes: [] };
  const { membership } = federation;
  const inForce = { configId: membership.current.id };
  const { token } = getFederationState(await readState(context), federation.federationId);
  const payload = await findStoredBytes(context, stored.payload);
  if (payload === null)
    throw new InputError('ENROLMENT_OUTDATED', 'this device has lost the unfinished backup: drop it and enrol again');
  const common = {
    ...(token === null
      ? {}
      : { invite: signInviteUse(token.reveal(), federation.federationId, stored.ownerKey, stored.slipSalt) }),
    manifest: stored.manifest,
    epochPart: stored.epochPart,
    policy: stored.policy,
    policyParcels: stored.policyParcels,
    payload,
  };
  const parcels = new Map(stored.parcels.map(({ index, parcel }) => [index, parcel]));
  const policyId = parseEnvelopeOf(stored.policy, 'policy').id;
  const arrived = new Map(known.map((receipt) => [receipt.body.signer.index, receipt]));
  const ask = (guardians: typeof federation.guardians, count: number, proof: readonly Receipt[]) =>
    collect(
      context,
      guardians,
      async (guardian, callOptions) => {
        const parcel = parcels.get(guardian.index);
        if (parcel === undefined) throw new Error(`enrolment has no parcel for guardian ${String(guardian.index)}`);
        const receipts = proof.length === 0 ? {} : { receipts: proof.map(({ text }) => text) };
        const response = await guardian.stage({ ...common, ...receipts, parcel }, callOptions);
        const receipt = verifyReceipt(response.receipt, membership, version, { ...inForce, index: guardian.index });
        if (receipt.body.policyId !== policyId) {
          throw new ProtocolError('RECEIPT_INVALID', 'receipt names an unexpected policyId');
        }
        arrived.set(guardian.index, receipt);
        // An interrupted enrolment must not repeat a long upload. Once aborted, a save could overwrite the commit.
        if (callOptions.payload !== undefined && !callOptions.signal.aborted)
          await saveReceipts(context, stored, [...arrived.values()]);
        return receipt;
      },
      {
        step: 'stage',
        need: count - known.length,
        hearsOthers: true,
        transfer: Transfer.of(context, { step: 'stage', bytes: payload.length, copies: guardians.length }),
      },
    );
  const first = await ask(recipients, awaited, []);
  const given = [...known, ...first.ok.map(({ value }) => value)];
  // After a take-over, a guardian that never saw the backup requires others' receipts as proof of the new owner.
  const needingProof = first.outcomes.filter(needsOwnerProof).map(({ index }) => index);
  const second =
    needingProof.length === 0 || given.length >= need
      ? null
      : await ask(guardiansOf(federation, needingProof), need, given);
  releaseBytes(payload, context.store.attachments, context.transport);
  const receipts = [...given, ...(second?.ok.map(({ value }) => value) ?? [])];
  const outcomes = [
    ...first.outcomes.filter(({ index }) => second === null || !needingProof.includes(index)),
    ...(second?.outcomes ?? []),
  ];
  return { version, receipts, outcomes };
}

const needsOwnerProof = (outcome: Outcome<unknown>): boolean =>
  outcome.kind === 'refused' && outcome.error.code === 'OWNER_NOT_SHOWN';

/** A rejection that reports a number leads to a retry above every guardian's, so the error keeps all outcomes. */
function failureOf(need: number, receipts: number, outcomes: readonly Outcome<unknown>[]): Error {
  const isNumber = outcomes.some(
    (outcome) =>
      outcome.kind === 'refused' && LATEST_NUMBER_FIELDS.some((name) => outcome.error.extras[name] !== undefined),
  );
  if (isNumber) return new TooFewGuardiansError('stage', need, receipts, outcomes);
  return quorumError('stage', need - (receipts - countOk(outcomes)), outcomes);
}

const countOk = (outcomes: readonly Outcome<unknown>[]): number =>
  outcomes.filter((outcome) => outcome.kind === 'ok').length;
