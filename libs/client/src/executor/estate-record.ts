/** Fetches the record of an estate, for an heir who opened or joined a claim. */
import { inSteps, signingKeyPairFromSeed } from '@wardkeep/crypto/internal';
import {
  buildKemOffer,
  type EstateRecord,
  openEstateRecord,
  parseGuardianIndex,
  sessionKemKeyPair,
  verificationWords,
} from '@wardkeep/protocol/internal';
import { buildClaimQuery, loadClaim, type ClaimParticipant } from '../claimant/claim/claim-session.js';
import { isRecovery } from '../claimant/claim/erased-secrets.js';
import { acrossEpochs } from '../core/across-epochs.js';
import { sendDated } from '../core/ask-time.js';
import type { GuardianCall } from '../core/collect.js';
import {
  collect,
  hasEpochMismatch,
  InputError,
  MovedError,
  openFederation,
  quorumError,
  readState,
  withProgress,
  type ClientContext,
} from '../core/index.js';
import { beginOperation } from '../core/spare-time.js';
import { combineEstate } from './combine-estate.js';

/**
 * Asks the guardians for the record of an estate: the death and its evidence, the votes on the claim, the items of which
 * they have confirmed this heir, and every release of those. It holds no secret.
 *
 * @example
 * ```ts
 * const { items } = await estateRecord(context);
 * const toOthers = items.flatMap(({ releases }) => releases).filter(({ claim }) => claim !== 'this');
 * ```
 * @param claimId - defaults to the inheritance claim that this device opened last, or else joined last
 * @throws InputError NOT_CLAIMED
 * @throws RefusedError NOT_APPROVED before q approvals, CLAIM_CLOSED if it ended without them or its details are erased;
 *   TooFewGuardiansError if fewer than t guardians respond
 */
export async function estateRecord(context: ClientContext, claimId?: string): Promise<EstateRecord> {
  context = await beginOperation(context);
  const heir = await loadHeir(context, claimId);
  const { record } = await acrossEpochs(
    context,
    heir.federation,
    (federation) => withProgress(context, 'query-claim', () => queryEstate(context, { ...heir, federation })),
    ({ outcomes }) => hasEpochMismatch(outcomes),
  );
  return { ...record, words: [...verificationWords(heir.claimId)] };
}

async function loadHeir(context: ClientContext, claimId: string | undefined): Promise<ClaimParticipant> {
  const { claims, joins } = await readState(context);
  const isWanted = (each: { readonly claimId: string }): boolean => claimId === undefined || each.claimId === claimId;
  const [opened] = claims.filter((each) => isWanted(each) && !isRecovery(each)).sort((a, b) => b.openedAt - a.openedAt);
  if (opened !== undefined) return loadClaim(context, opened.claimId);
  const joined = joins.findLast(isWanted);
  if (joined === undefined)
    throw new InputError('NOT_CLAIMED', 'this device has opened or joined no such inheritance claim');
  const session = { signing: signingKeyPairFromSeed(joined.signingSeed.reveal()) };
  return { federation: await openFederation(context, joined.federationId), claimId: joined.claimId, session };
}

async function queryEstate(context: ClientContext, heir: ClaimParticipant) {
  const { config, guardians } = heir.federation;
  const { federationId, epoch, size } = config;
  const keyPair = await inSteps(() => sessionKemKeyPair(heir.session.signing));
  const ask: GuardianCall<EstateRecord> = (guardian, options) =>
    sendDated(context, heir.federation, guardian, async (now) => {
      const kem = buildKemOffer(keyPair, context.rng);
      const query = buildClaimQuery(heir, now, context.rng, kem);
      const response = await guardian.estateRecord({ query: query.text, kem }, options);
      if (response.epoch > epoch) throw new MovedError(guardian.index, 'EPOCH_OVER');
      return openEstateRecord({ federationId, epoch, queryId: query.id }, keyPair, response.sealed);
    });
  const waiting = { step: 'query-claim', need: size.approvalThreshold, hearsOthers: true } as const;
  const { outcomes, ok } = await collect(context, guardians, ask, waiting);
  const records = new Map(ok.map(({ index, value }) => [parseGuardianIndex(index), value]));
  if (!size.hasRecoverQuorum(records.keys())) throw quorumError('query-claim', size.recoverThreshold, outcomes);
  return { outcomes, record: combineEstate(records, config) };
}
