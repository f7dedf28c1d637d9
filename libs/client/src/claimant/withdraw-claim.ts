/** Withdraws a claim. */
import { parseEnvelopeOf, signStatement, type StatementId } from '@wardkeep/protocol/internal';
import { federationTime } from '../core/clock-correction.js';
import { InputError, readState, type ClientContext, type GuardianOutcome, type StoredAct } from '../core/index.js';
import { beginOperation } from '../core/spare-time.js';
import { findActs } from '../owner/acts/pending-acts.js';
import { sendAct } from '../owner/acts/send-act.js';
import { loadClaim, type OpenedClaim } from './claim/claim-session.js';
import { uninstalledKeys } from './claim/erased-secrets.js';
import { dropClaim } from './drop-claim.js';

/** Result of {@link withdrawClaim}. */
export interface ClaimWithdrawn {
  readonly claimId: StatementId;
  /** Guardians that were offline get the withdrawal by replication. */
  readonly guardians: readonly GuardianOutcome[];
}

/**
 * Withdraws a claim permanently, without spending a guess. Once q guardians accept, the device deletes the claim and
 * its keys. Until then it keeps the claim, and a retry resends the same statement.
 *
 * @example
 * ```ts
 * const { claimId } = await openClaim(context, { identity: misspelled });
 * await withdrawClaim(context, claimId);
 * ```
 * @param claimId - defaults to the newest claim of this device
 * @throws InputError NOT_CLAIMED; INPUT_INVALID if the claim holds the only copy of a new owner key, which recovering
 *   again installs
 * @throws RefusedError if guardians agree on a rejection; TooFewGuardiansError if fewer than q accept. See
 *   `ClientError.isPending`
 */
export async function withdrawClaim(context: ClientContext, claimId?: string): Promise<ClaimWithdrawn> {
  context = await beginOperation(context);
  const claim = await loadClaim(context, claimId);
  await requireNoOwnerKey(context, claim);
  const [pending] = findActs(await readState(context), { type: 'withdraw', claimId: claim.claimId });
  const guardians = await sendWithdrawal(context, pending ?? { statement: signWithdrawal(context, claim) });
  return { claimId: claim.claimId, guardians };
}

/** Once the withdrawal is done, deletes its claim, unless the user has already. */
export async function sendWithdrawal(context: ClientContext, act: StoredAct): Promise<readonly GuardianOutcome[]> {
  const { claimId } = parseEnvelopeOf(act.statement, 'withdraw').body;
  const guardians = await sendAct(context, act);
  if ((await readState(context)).claims.some((each) => each.claimId === claimId)) await dropClaim(context, claimId);
  return guardians;
}

/** Some guardians may already have accepted the new owner key and will replicate it. */
async function requireNoOwnerKey(context: ClientContext, { stored }: OpenedClaim): Promise<void> {
  if (uninstalledKeys(await readState(context), stored).length > 0)
    throw new InputError(
      'INPUT_INVALID',
      'this claim holds the only copy of a new owner key: recover again to install it',
    );
}

function signWithdrawal(context: ClientContext, claim: OpenedClaim): string {
  const { federation, claimId, session, stored } = claim;
  const { federationId, epoch } = federation.config;
  const { signer } = parseEnvelopeOf(stored.claim, 'claim').body;
  const issuedAt = federationTime(context, federation);
  const fields = { type: 'withdraw' as const, version: 1 as const, federationId, epoch, signer, issuedAt, claimId };
  return signStatement<'withdraw'>(fields, session.signing).text;
}
