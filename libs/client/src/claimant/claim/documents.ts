/** Evidence documents of a claim: their lists, and their delivery status. */
import { encodeBase64url } from '@wardkeep/crypto/internal';
import {
  admittersOf,
  buildEvidenceList,
  parseEnvelopeOf,
  type EvidenceItem,
  type GuardianIndex,
} from '@wardkeep/protocol/internal';
import { federationTime } from '../../core/clock-correction.js';
import {
  type ClientContext,
  type StoredClaim,
  type StoredDocument,
  type StoredEvidenceList,
  membershipForSealing,
} from '../../core/index.js';
import { changeClaim, type OpenedClaim } from './claim-session.js';
import type { QueriedClaim } from './query-claim.js';
import type { VerifiedClaimResponse } from './claim-response.js';

/** The delivery status of one document. */
export interface DocumentStatus extends EvidenceItem {
  readonly name: string;
  /** Guardians that report having the document. */
  readonly heldBy: readonly GuardianIndex[];
}

/** The delivery status of a claim's documents. */
export interface EvidenceReport {
  readonly documents: readonly DocumentStatus[];
  /** Guardians with a verified admission or approval. Uploads start after the first. */
  readonly admittedBy: readonly GuardianIndex[];
  /** True if `sendEvidence` has a file to upload now. */
  readonly canSend: boolean;
}

/**
 * Signs an evidence list for the documents whose keys the current guardians lack. The list is stored before it is sent
 * and reused after a crash, because guardians accept only a few lists per claim.
 */
export async function buildPendingEvidenceList(context: ClientContext, claim: OpenedClaim): Promise<StoredClaim> {
  const { config } = claim.federation;
  const named = new Set(listsFor(claim.stored, config.id).flatMap(digestsOf));
  const unnamed = claim.stored.documents.filter(({ item }) => !named.has(item.digest));
  if (unnamed.length === 0) return claim.stored;
  const { evidence, parcels } = await buildEvidenceList({
    config: (await membershipForSealing(context, claim.federation)).current,
    claimId: claim.claimId,
    sessionKey: claim.session.signing,
    documents: unnamed.map(({ item, key }) => ({ item, key: encodeBase64url(key.reveal()) })),
    now: federationTime(context, config),
  });
  const list = { evidence: evidence.text, parcels: [...parcels] };
  // Lists for an earlier config are discarded.
  return changeClaim(context, claim.claimId, (stored) => ({
    ...stored,
    evidenceLists: [...listsFor(stored, config.id), list],
  }));
}

/** The stored evidence lists for one config. */
function listsFor({ evidenceLists }: StoredClaim, configId: string): StoredEvidenceList[] {
  return evidenceLists.filter(({ evidence }) => parseEnvelopeOf(evidence, 'evidence').body.configId === configId);
}

/** The lists and files that a guardian reports missing. Lists go first, because a guardian rejects unlisted files. */
export interface MissingEvidence {
  readonly lists: readonly StoredEvidenceList[];
  readonly files: readonly StoredDocument[];
}

export function missingAt(stored: StoredClaim, configId: string, response: VerifiedClaimResponse): MissingEvidence {
  if (response.status !== 'open' && response.status !== 'approved') return { lists: [], files: [] };
  const known = new Map(response.evidence.map(({ digest, isHere }) => [digest, isHere]));
  const isAdmitted = admittersIn([response]).size > 0;
  // After a reshare a guardian may know a file's name only from an earlier list, whose keys it can no longer open.
  const hasMoved = parseEnvelopeOf(stored.claim, 'claim').body.configId !== configId;
  const needsKey = (digest: string): boolean => !known.has(digest) || (hasMoved && known.get(digest) === false);
  return {
    lists: listsFor(stored, configId).filter((list) => digestsOf(list).some(needsKey)),
    files: isAdmitted
      ? stored.documents.filter(({ item, content }) => content !== null && known.get(item.digest) !== true)
      : [],
  };
}

/** Summarises which guardians have which documents. */
export function evidenceReport({ federation, stored }: OpenedClaim, { responses }: QueriedClaim): EvidenceReport {
  const all = [...responses.values()];
  const hasWork = (response: VerifiedClaimResponse): boolean =>
    missingAt(stored, federation.config.id, response).files.length > 0;
  const hold = (digest: string): GuardianIndex[] =>
    [...responses]
      .filter(([, { evidence }]) => evidence.some((each) => each.digest === digest && each.isHere))
      .map(([index]) => index);
  return {
    documents: stored.documents.map(({ item, name }) => ({ ...item, name, heldBy: sorted(hold(item.digest)) })),
    admittedBy: sorted([...admittersIn(all)]),
    canSend: all.some(hasWork),
  };
}

function admittersIn(responses: readonly VerifiedClaimResponse[]): ReadonlySet<GuardianIndex> {
  return admittersOf({
    admissions: responses.flatMap(({ admissions }) => admissions),
    votes: responses.flatMap(({ votes }) => votes),
  });
}

const digestsOf = ({ evidence }: StoredEvidenceList): string[] =>
  parseEnvelopeOf(evidence, 'evidence').body.items.map(({ digest }) => digest);
const sorted = (indexes: readonly GuardianIndex[]): GuardianIndex[] => [...indexes].sort((a, b) => a - b);
