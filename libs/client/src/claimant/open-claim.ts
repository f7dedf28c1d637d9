/** Opens a claim. */
import { SecretBytes } from '@wardkeep/crypto/internal';
import {
  admissionDigestOf,
  admissionKeyOf,
  buildClaim,
  parseEnvelopeOf,
  plainIdentity,
  plainText,
  verificationWords,
  type BuiltClaim,
  type FederationId,
  type Heir,
  type IdentityInput,
  type StatementId,
} from '@wardkeep/protocol/internal';
import { federationTime } from '../core/clock-correction.js';
import { askTime } from '../core/ask-time.js';
import {
  changeState,
  collect,
  culpritsOf,
  withProgress,
  openFederation,
  readState,
  summarizeOutcomes,
  quorumError,
  hasEpochMismatch,
  type ClientContext,
  type GuardianOutcome,
  type JoinedFederation,
  type Outcome,
  type StoredAct,
  type StoredClaim,
  membershipForSealing,
} from '../core/index.js';
import { withUnstoredKey } from '../core/prove-sender.js';
import { isProvenNotDone } from '../core/not-done.js';
import { oneClaimAtATime } from '../core/one-at-a-time.js';
import { describeAct } from '../owner/acts/pending-acts.js';
import { performAct } from '../owner/acts/send-act.js';
import { openForClaim } from '../core/refresh-federation.js';
import { dropClaim } from './drop-claim.js';
import { findAdmissionCode } from './claim/admission-code.js';
import { requireSavable, saveDocuments, type DocumentInput } from './claim/save-documents.js';
import { acrossEpochs } from '../core/across-epochs.js';
import { beginOperation } from '../core/spare-time.js';
import { sendEvidence } from './send-evidence.js';

/** Input to {@link openClaim}. */
export interface OpenClaimInput {
  readonly identity: IdentityInput;
  /** The claimant, if `identity` is that of a deceased owner. */
  readonly heir?: Heir;
  /** Contact details, visible only to guardians. */
  readonly contact?: string;
  /** PDF, PNG or JPEG documents. They are uploaded once a guardian has admitted the claim. */
  readonly evidence?: readonly DocumentInput[];
  /** A guardian's one-time code, needed when too many claims are open. */
  readonly admissionCode?: string;
  /** Optional if the device has joined only one federation. */
  readonly federationId?: FederationId;
}

/** Result of {@link openClaim}. */
export interface ClaimOpened {
  readonly claimId: StatementId;
  /** Six verification words to read aloud to each guardian. */
  readonly words: readonly string[];
  readonly guardians: readonly GuardianOutcome[];
  readonly culprits: ReturnType<typeof culpritsOf>;
}

/**
 * Opens a claim on the backups of an identity. The session keys are stored before the claim is sent, and only this
 * device can continue it. A call that repeats a running one shares its result.
 *
 * @example
 * ```ts
 * await join(context, invite);
 * const { words } = await openClaim(context, { identity, contact: '+46 70 000 00 00' });
 * console.log(`read these words to each guardian: ${words.join(' ')}`);
 * ```
 * @throws ProtocolError as `normalizeIdentity`; CLAIM_INVALID, EVIDENCE_TOO_LARGE
 * @throws RefusedError if guardians agree on a rejection, such as CLOCK_SKEW
 * @throws TooFewGuardiansError if no guardian accepts; with the code CLAIMS_FULL or RATE_LIMITED, pass an `admissionCode` or wait.
 *   With `isPending` the device keeps the claim, which guardians may have
 */
export function openClaim(context: ClientContext, input: OpenClaimInput): Promise<ClaimOpened> {
  return oneClaimAtATime(context, ['openClaim', input], () => openNewClaim(context, input));
}

async function openNewClaim(context: ClientContext, input: OpenClaimInput): Promise<ClaimOpened> {
  context = await beginOperation(context);
  const { admissionCode: code } = input;
  if (code === undefined) return open(context, input);
  const derive = () => admissionKeyOf(admissionDigestOf(findAdmissionCode(code)));
  return open(withUnstoredKey(context, { kind: 'code', derive }), input);
}

async function open(context: ClientContext, input: OpenClaimInput): Promise<ClaimOpened> {
  const federation = await openForClaim(context, input.federationId);
  const documents = input.evidence ?? [];
  await requireSavable(documents);
  let abandoned: StatementId | null = null;
  const { opened } = await acrossEpochs(
    context,
    federation,
    async (current) => {
      const kept = (await readState(context)).claims.find(({ claimId }) => claimId === abandoned);
      if (kept !== undefined) await dropClaim(context, kept.claimId);
      const built = await buildAndStore(context, current, input);
      abandoned = built.claim.id;
      const act = { statement: built.claim.text, parcels: [...built.parcels] };
      return sendClaim(context, current, act, input.admissionCode);
    },
    ({ outcomes }) => hasEpochMismatch(outcomes),
  );
  if (documents.length > 0) {
    await saveDocuments(context, opened.claimId, documents);
    await sendEvidence(context, opened.claimId);
  }
  return opened;
}

/** A claim is sealed to one config's guardians, so it is rebuilt after an epoch transition. */
async function buildAndStore(
  context: ClientContext,
  federation: JoinedFederation,
  input: OpenClaimInput,
): Promise<BuiltClaim> {
  const { identity, contact = '', heir } = input;
  const [{ current: config }, now] = await Promise.all([
    membershipForSealing(context, federation),
    askTime(context, federation),
  ]);
  const built = await withProgress(context, 'derive-keys', () =>
    buildClaim(
      { config, identity, contact, heir, now, signedAt: () => federationTime(context, federation) },
      context.rng,
    ),
  );
  const { claim, parcels, session, lookupId } = built;
  const entry = {
    federationId: federation.federationId,
    claimId: claim.id,
    claim: claim.text,
    parcels: [...parcels],
    keys: {
      signingSeed: session.signing.seed(),
      sealingSeed: session.sealing.seed(),
      lookupId: SecretBytes.from(lookupId),
    },
    openedAt: now,
    attempts: [],
    takeOvers: [],
    documents: [],
    evidenceLists: [],
    sent: sentOf(identity, contact, heir),
  };
  await changeState(context, (state) => ({ ...state, claims: [...state.claims, entry] }));
  return built;
}

/** Sends a pending claim again. Its admission code is not stored. */
export async function resendClaim(context: ClientContext, act: StoredAct): Promise<readonly GuardianOutcome[]> {
  const federation = await openFederation(context, describeAct(act).federationId);
  const { opened } = await acrossEpochs(context, federation, (current) => sendClaim(context, current, act));
  return opened.guardians;
}

/**
 * A claim is done once one guardian has it, who passes it on.
 *
 * @returns outcomes only if fewer than q accepted, so that a claim that q guardians hold is never rebuilt
 */
function sendClaim(
  context: ClientContext,
  federation: JoinedFederation,
  act: StoredAct,
  admissionCode?: string,
): Promise<{ readonly opened: ClaimOpened; readonly outcomes: readonly Outcome<unknown>[] }> {
  const { size } = federation.config;
  const { id: claimId } = parseEnvelopeOf(act.statement, 'claim');
  const request = {
    claim: act.statement,
    parcels: act.parcels ?? [],
    ...(admissionCode !== undefined && { admissionCode: findAdmissionCode(admissionCode) }),
  };
  return performAct(context, act, async (onNotDone) => {
    const { outcomes, ok, enough } = await withProgress(context, 'open-claim', () =>
      collect(context, federation.guardians, (guardian, options) => guardian.openClaim(request, options), {
        step: 'open-claim',
        need: size.approvalThreshold,
        hearsOthers: true,
      }),
    );
    if (ok.length === 0) {
      if (isProvenNotDone(outcomes, size)) onNotDone();
      throw quorumError('open-claim', 1, outcomes);
    }
    const opened = {
      claimId,
      words: verificationWords(claimId),
      guardians: summarizeOutcomes(outcomes),
      culprits: culpritsOf(outcomes),
    };
    return { opened, outcomes: enough ? [] : outcomes };
  });
}

/** Normalised in the same way as the details that are sealed to guardians. */
function sentOf(identity: IdentityInput, contact: string, heir: Heir | undefined): NonNullable<StoredClaim['sent']> {
  const details = { identity: plainIdentity(identity), contact: plainText(contact) };
  if (heir === undefined) return details;
  const { otherNames = [] } = heir;
  return {
    ...details,
    heir: plainIdentity(heir.identity),
    ...(otherNames.length > 0 && { otherNames: otherNames.map(plainIdentity) }),
  };
}
