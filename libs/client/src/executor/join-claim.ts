/** Joins an inheritance claim that another heir has opened. */
import {
  buildJoin,
  findClaimCode,
  parseEnvelopeOf,
  statementIdField,
  verificationWords,
  type FederationId,
  type IdentityInput,
  type StatementId,
} from '@wardkeep/protocol/internal';
import { askTime } from '../core/ask-time.js';
import { oneClaimAtATime } from '../core/one-at-a-time.js';
import {
  changeState,
  InputError,
  openFederation,
  readState,
  TooFewGuardiansError,
  withEntry,
  type ClientContext,
  type GuardianOutcome,
  type JoinedFederation,
  type StoredJoin,
  membershipForSealing,
} from '../core/index.js';
import { openForClaim } from '../core/refresh-federation.js';
import { beginOperation } from '../core/spare-time.js';
import { sendAct } from '../owner/acts/send-act.js';

/** Input to {@link joinClaim}. */
export interface JoinClaimInput {
  /** The claim's code or id, from the claimant. */
  readonly claim: string;
  readonly identity: IdentityInput;
  /** Contact details for the guardians. */
  readonly contact?: string;
  /** Optional if the device has joined only one federation. */
  readonly federationId?: FederationId;
}

/** Result of {@link joinClaim}. */
export interface ClaimJoined {
  readonly claimId: StatementId;
  /** Six verification words to read aloud to each guardian. They differ from the claim's words. */
  readonly words: readonly string[];
  readonly guardians: readonly GuardianOutcome[];
}

/**
 * Joins an inheritance claim as a further heir. Guardians verify each person who joins and compare the verification
 * words. A repeated call resends the same join, unless the guardians changed before accepting it; then a new join with
 * new words replaces it.
 *
 * @example
 * ```ts
 * const identity = { surname: 'Eriksson', givenNames: 'Lars', dateOfBirth: '2001-03-05' };
 * const { words } = await joinClaim(context, { claim: codeFromClaimant, identity });
 * ```
 * @throws InputError INPUT_INVALID for a malformed claim code; NOT_JOINED
 * @throws ProtocolError as `normalizeIdentity`; RefusedError such as CLAIM_NOT_FOUND, CLAIM_CLOSED, JOINS_FULL;
 *   TooFewGuardiansError. See `ClientError.isPending`
 */
export function joinClaim(context: ClientContext, input: JoinClaimInput): Promise<ClaimJoined> {
  return oneClaimAtATime(context, ['joinClaim', input], () => joinOrResend(context, input));
}

async function joinOrResend(context: ClientContext, input: JoinClaimInput): Promise<ClaimJoined> {
  context = await beginOperation(context);
  const claimId = findClaimCode(input.claim) ?? statementIdField.safeParse(input.claim.trim()).data;
  if (claimId === undefined) throw new InputError('INPUT_INVALID', 'not a valid claim code');
  const federation = await openForClaim(context, input.federationId);
  const known = (await readState(context)).joins.find((each) => each.claimId === claimId);
  const stored = known ?? (await buildAndStore(context, federation, claimId, input));
  try {
    return await sendJoin(context, federation, stored);
  } catch (error) {
    if (!isRejectedAsOutdated(error)) throw error;
    // `sendAct` has followed the epoch transition and stored it.
    const current = await openFederation(context, federation.federationId);
    if (parseEnvelopeOf(stored.join, 'join').body.configId === current.config.id) throw error;
    return sendJoin(context, current, await buildAndStore(context, current, claimId, input));
  }
}

/** Only if the other guardians cannot make a quorum: one guardian alone must not make a device discard a join that others hold. */
function isRejectedAsOutdated(error: unknown): boolean {
  if (!(error instanceof TooFewGuardiansError)) return false;
  return error.outcomes.filter(({ kind }) => kind !== 'moved').length < error.needed;
}

async function sendJoin(
  context: ClientContext,
  federation: JoinedFederation,
  { claimId, join, parcels }: StoredJoin,
): Promise<ClaimJoined> {
  const guardians = await sendAct(context, { statement: join, parcels }, federation);
  const words = verificationWords(parseEnvelopeOf(join, 'join').id);
  return { claimId, words, guardians };
}

/** Stored before it is sent, because guardians will ask for the verification words of exactly this join. */
async function buildAndStore(
  context: ClientContext,
  federation: JoinedFederation,
  claimId: StatementId,
  { identity, contact = '' }: JoinClaimInput,
): Promise<StoredJoin> {
  const { federationId, current: config } = await membershipForSealing(context, federation);
  const now = await askTime(context, federation);
  const built = await buildJoin({ config, claimId, identity, contact, now }, context.rng);
  const entry = {
    federationId,
    claimId,
    join: built.join.text,
    parcels: [...built.parcels],
    signingSeed: built.signing.seed(),
    joinedAt: context.clock.now(),
  };
  await changeState(context, (state) => ({
    ...state,
    joins: withEntry(state.joins, entry, (old) => old.claimId === claimId),
  }));
  return entry;
}
