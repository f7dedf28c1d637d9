/** Uploads a claim's documents once a guardian has admitted the claim. */
import {
  collect,
  findStoredBytes,
  InputError,
  releaseBytes,
  Transfer,
  withProgress,
  hasEpochMismatch,
  type ClientContext,
  type GuardianApi,
  type Outcome,
  type RequestOptions,
  type StoredClaim,
  type StoredDocument,
} from '../core/index.js';
import { changeClaim, loadClaim, type OpenedClaim } from './claim/claim-session.js';
import {
  evidenceReport,
  missingAt,
  buildPendingEvidenceList,
  type DocumentStatus,
  type EvidenceReport,
  type MissingEvidence,
} from './claim/documents.js';
import { queryClaim, type QueriedClaim } from './claim/query-claim.js';
import { acrossEpochs } from '../core/across-epochs.js';
import { beginOperation } from '../core/spare-time.js';

/**
 * Sends each reachable guardian the evidence lists that it lacks, and the files once it knows that the claim is
 * admitted. After an interruption, the next call sends the rest.
 *
 * @example
 * ```ts
 * const { evidence } = await claimStatus(context);
 * if (evidence.canSend) await sendEvidence(context);
 * ```
 * @param claimId - defaults to the newest claim of this device
 * @throws InputError NOT_CLAIMED; DOCUMENT_LOST, once, if a stored document is damaged or gone. The others have then been sent
 */
export async function sendEvidence(context: ClientContext, claimId?: string): Promise<EvidenceReport> {
  context = await beginOperation(context);
  const claim = await loadClaim(context, claimId);
  const lost: StoredDocument[] = [];
  const { report } = await acrossEpochs(
    context,
    claim.federation,
    async (federation) => {
      const stored = await buildPendingEvidenceList(context, { ...claim, federation });
      const current = { ...claim, federation, stored };
      const before = await ask(context, current);
      const outcomes = await withProgress(context, 'send-evidence', () => send(context, current, before, lost));
      const after = outcomes.length === 0 ? before : await ask(context, current);
      const left = await forgetDelivered(context, current, after);
      return {
        report: evidenceReport({ ...current, stored: left }, after),
        outcomes: [...before.outcomes, ...outcomes],
      };
    },
    ({ outcomes }) => hasEpochMismatch(outcomes),
  );
  if (lost.length > 0) await reportLost(context, claim.claimId, lost);
  return report;
}

/** Stops trying to send these. Another call may have delivered them meanwhile, which is no fault. */
async function reportLost(context: ClientContext, claimId: string, lost: readonly StoredDocument[]): Promise<void> {
  const isLost = ({ item, content }: StoredDocument): boolean =>
    content !== null && lost.some((each) => each.item.digest === item.digest);
  const names = (await loadClaim(context, claimId)).stored.documents.filter(isLost).map(({ name }) => `“${name}”`);
  if (names.length === 0) return;
  await forgetContents(context, claimId, isLost);
  throw new InputError('DOCUMENT_LOST', `this device no longer has ${names.join(', ')} intact: add it again`);
}

function ask(context: ClientContext, claim: OpenedClaim): Promise<QueriedClaim> {
  return withProgress(context, 'query-claim', () => queryClaim(context, claim));
}

/** Uploads to every guardian directly, so that none depends on another to see a document. */
async function send(
  context: ClientContext,
  claim: OpenedClaim,
  { responses }: QueriedClaim,
  lost: StoredDocument[],
): Promise<Outcome<unknown>[]> {
  const { federation, stored, claimId } = claim;
  const missing = new Map<number, MissingEvidence>(
    [...responses].map(([index, response]) => [index, missingAt(stored, federation.config.id, response)]),
  );
  const lacking = (what: (missing: MissingEvidence) => boolean): GuardianApi[] =>
    federation.guardians.filter(({ index }) => {
      const found = missing.get(index);
      return found !== undefined && what(found);
    });
  const all: Outcome<unknown>[] = [];
  for (const list of stored.evidenceLists) {
    const guardians = lacking(({ lists }) => lists.includes(list));
    const call = (guardian: GuardianApi, options: RequestOptions) => guardian.nameEvidence(list, options);
    all.push(...(await collect(context, guardians, call, { step: 'send-evidence' })).outcomes);
  }
  for (const document of stored.documents) {
    const guardians = lacking(({ files }) => files.includes(document));
    if (guardians.length === 0 || document.content === null) continue;
    const { digest, size } = document.item;
    const payload = await findStoredBytes(context, document.content);
    if (payload === null) {
      lost.push(document);
      continue;
    }
    const request = { claimId, digest, payload };
    const call = (guardian: GuardianApi, options: RequestOptions) => guardian.evidence(request, options);
    const transfer = Transfer.of(context, { step: 'send-evidence', bytes: size, copies: guardians.length });
    all.push(...(await collect(context, guardians, call, { step: 'send-evidence', transfer })).outcomes);
    releaseBytes(payload, context.store.attachments, context.transport);
  }
  return all;
}

/** Deletes the local ciphertext of documents that every guardian has. */
async function forgetDelivered(
  context: ClientContext,
  claim: OpenedClaim,
  queried: QueriedClaim,
): Promise<StoredClaim> {
  const { federation, stored, claimId } = claim;
  const isEverywhere = ({ heldBy }: DocumentStatus): boolean => heldBy.length === federation.guardians.length;
  const { documents } = evidenceReport(claim, queried);
  const delivered = new Set(documents.filter(isEverywhere).map(({ digest }) => digest));
  const isToForget = ({ item, content }: StoredDocument): boolean => content !== null && delivered.has(item.digest);
  return stored.documents.some(isToForget) ? forgetContents(context, claimId, isToForget) : stored;
}

function forgetContents(
  context: ClientContext,
  claimId: string,
  isToForget: (document: StoredDocument) => boolean,
): Promise<StoredClaim> {
  return changeClaim(context, claimId, (now) => ({
    ...now,
    documents: now.documents.map((each) => (isToForget(each) ? { ...each, content: null } : each)),
  }));
}
