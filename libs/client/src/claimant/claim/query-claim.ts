/** Queries the guardians about a claim, then verifies and combines their responses. */
import { inSteps } from '@wardkeep/crypto/internal';
import {
  type ClaimPage,
  type ClaimQueryResponse,
  onlyBackupsField,
  parseEnvelopeOf,
  parseGuardianIndex,
  type GuardianIndex,
  type ParsedStatement,
  type SealedConfig,
  type VerifiedEpochPart,
  type VerifiedManifest,
  type Vote,
  type Vouch,
  buildKemOffer,
  sessionKemKeyPair,
  suiteOf,
} from '@wardkeep/protocol/internal';
import { sendDated } from '../../core/ask-time.js';
import type { GuardianCall } from '../../core/collect.js';
import {
  groupByAgreement,
  collect,
  MovedError,
  type OkOutcome,
  type ClientContext,
  type Outcome,
  median,
} from '../../core/index.js';
import { memoryOf } from '../../core/response-memory.js';
import { responseVerifier, type ReportedBackup, type VerifiedClaimResponse } from './claim-response.js';
import { buildClaimQuery, type ClaimParticipant } from './claim-session.js';
import { heirsIn, joinsIn, type HeirsBackupStatus, type JoinedHeir } from './heirs-status.js';
import { withLaterPages } from './later-pages.js';
import { readinessOf, type VersionStatus } from './readiness.js';

/** The most that a status waits for a guardian who could decide it, once q have responded. A destroyed node's address may hang. */
const GRACE_MS = 8000;

/** A backup that at least t guardians describe identically. */
export interface AgreedBackup {
  readonly manifest: VerifiedManifest;
  readonly epochPart: VerifiedEpochPart;
  /** The policy that t of them report, or null. Fewer could invent conditions for the new owner to sign. */
  readonly policy: ParsedStatement<'policy'> | null;
  readonly status: VersionStatus;
  /** Each guardian's own view. */
  readonly views: ReadonlyMap<GuardianIndex, ReportedBackup>;
  /** The median of the reported commit times, in milliseconds since 1970. */
  readonly committedAt: number;
}

/** Result of {@link queryClaim}. */
export interface QueriedClaim {
  readonly outcomes: readonly Outcome<VerifiedClaimResponse>[];
  readonly responses: ReadonlyMap<GuardianIndex, VerifiedClaimResponse>;
  /** The first page of each response, unverified. */
  readonly firstPages: ReadonlyMap<number, ClaimQueryResponse>;
  /** Every verified vote from any response. */
  readonly votes: readonly Vote[];
  /** Every verified vouch from any response. */
  readonly vouches: readonly Vouch[];
  /** Backups that at least t guardians list, newest first. */
  readonly backups: readonly AgreedBackup[];
  /** Release conditions of the backups that at least t guardians report; null for a recovery claim. */
  readonly heirs: readonly HeirsBackupStatus[] | null;
  /** Joins that at least t guardians report. */
  readonly joins: readonly JoinedHeir[];
}

interface QueryOptions {
  /** Ends the wait early. If it is given, only q guardians are asked at first. */
  readonly isEnough?: (responses: ReadonlyMap<GuardianIndex, VerifiedClaimResponse>) => boolean;
  /** The backup ids or manifest ids of the backups to list. The result then says nothing about other items. */
  readonly only?: readonly string[] | undefined;
}

/**
 * Queries the guardians about a claim. No single guardian is trusted: votes are verified, and a backup counts only if t
 * guardians list it.
 */
export async function queryClaim(
  context: ClientContext,
  claim: ClaimParticipant,
  { isEnough, only }: QueryOptions = {},
): Promise<QueriedClaim> {
  const { config } = claim.federation;
  const offersKey = suiteOf(config) === 'wardkeep-2';
  const kemKey = offersKey ? await inSteps(() => sessionKemKeyPair(claim.session.signing)) : undefined;
  // Guardians would refuse an id that the user has mistyped.
  const limit = onlyBackupsField.safeParse(only).data;
  const received = new Map<number, ClaimQueryResponse>();
  const check = responseVerifier(claim.federation, claim.claimId);
  const askFor =
    (pages?: ReadonlyMap<number, ClaimPage>): GuardianCall<VerifiedClaimResponse> =>
    async (guardian, options) => {
      const page = pages?.get(guardian.index);
      const kem = kemKey && buildKemOffer(kemKey, context.rng);
      const memory = memoryOf(context, JSON.stringify([claim.claimId, guardian.index, page, limit === undefined]));
      // Signed per request, because guardians reject a query older than a minute.
      const response = await sendDated(context, claim.federation, guardian, (now) => {
        const query = buildClaimQuery(claim, now, context.rng, kem).text;
        const body = { query, ...(kem && { kem }), ...(page && { page }), ...(limit && { only: limit }) };
        return guardian.queryClaim(body, { ...options, memory });
      });
      // Before the first vote, nothing that is signed in a response reveals an epoch change.
      if (response.epoch > config.epoch) throw new MovedError(guardian.index, 'EPOCH_OVER');
      if (page === undefined) received.set(guardian.index, response);
      return inSteps(() => check(only === undefined ? response : limitedTo(only, response)));
    };
  const { guardians } = claim.federation;
  const isDecided = (found: readonly OkOutcome<VerifiedClaimResponse>[]): boolean =>
    found.length >= config.size.approvalThreshold && !isLeftToOthers(responsesByGuardian(found), config);
  const isSettled = (found: readonly OkOutcome<VerifiedClaimResponse>[]): boolean =>
    found.every(isWhole) && isEnough?.(responsesByGuardian(found)) === true;
  const { outcomes: first } = await collect(context, guardians, askFor(), {
    step: 'query-claim',
    isEnough: (found) => isSettled(found) || isDecided(found),
    hearsOthers: (found) => !isSettled(found),
    ...(isEnough === undefined
      ? { need: config.size.approvalThreshold, graceMs: GRACE_MS }
      : { firstWave: config.size.approvalThreshold }),
  });
  const outcomes = await withLaterPages(first, config.size, async (pages) => {
    const asked = guardians.filter(({ index }) => pages.has(index));
    const need = Math.min(asked.length, config.size.approvalThreshold);
    const later = await collect(context, asked, askFor(pages), { step: 'query-claim', need, hearsOthers: true });
    return later.outcomes;
  });
  const responses = responsesByGuardian(outcomes.filter((each) => each.kind === 'ok'));
  const reports = [...responses.values()];
  const votes = new Map(reports.flatMap((response) => response.votes).map((vote) => [vote.statement.id, vote]));
  const vouches = new Map(reports.flatMap((response) => response.vouches).map((vouch) => [vouch.id, vouch]));
  const backups = agreedBackups(responses, config);
  const [heirs, joins] = [heirsIn(responses, config), joinsIn(responses, config)];
  const isCounted = (index: number): boolean =>
    outcomes.some((each) => each.index === index && (each.kind === 'ok' || each.kind === 'invalid'));
  const firstPages = new Map([...received].filter(([index]) => isCounted(index)));
  const signed = { votes: [...votes.values()], vouches: [...vouches.values()] };
  return { outcomes, responses, firstPages, ...signed, backups, heirs, joins };
}

/** A guardian may list more than it was asked for. The others would then seem to hide those backups. */
function limitedTo(ids: readonly string[], response: ClaimQueryResponse): ClaimQueryResponse {
  const versions = response.backups.map((version) => {
    const { id, body } = parseEnvelopeOf(version.manifest, 'manifest');
    return { version, id, backupId: body.header.backupId };
  });
  const wanted = new Set([...ids, ...versions.flatMap(({ id, backupId }) => (ids.includes(id) ? backupId : []))]);
  return { ...response, backups: versions.flatMap(({ version, backupId }) => (wanted.has(backupId) ? version : [])) };
}

/** A first page does not show whether a guardian hides a backup on a later one. */
const isWhole = ({ value }: { readonly value: VerifiedClaimResponse }): boolean => value.nextPage === undefined;

/**
 * Whether the guardians who have not responded could decide that a version exists, or that it opens. They also count if they could
 * lift a doubt that a dishonest guardian has invented, or complete a dispute that he has hidden.
 */
function isLeftToOthers(responses: ReadonlyMap<GuardianIndex, VerifiedClaimResponse>, config: SealedConfig): boolean {
  const listed = new Set([...responses.values()].flatMap(({ backups }) => backups.map(({ manifest }) => manifest.id)));
  const { guardians, recoverThreshold } = config.size;
  const couldReachThreshold = (count: number): boolean =>
    count < recoverThreshold && count + guardians - responses.size >= recoverThreshold;
  const decided = agreedBackups(responses, config).filter(
    ({ status, policy, views }) =>
      status !== 'unknown' &&
      policy !== null &&
      !couldReachThreshold([...views.values()].filter(({ doubt }) => doubt === undefined).length),
  );
  const disputed = [...responses.values()].flatMap((response) => [...disputedIn(response)]);
  const isOpen = (subject: string): boolean => couldReachThreshold(disputed.filter((each) => each === subject).length);
  return decided.length < listed.size || disputed.some(isOpen);
}

/** The claim itself and the items that a guardian reports as disputed. Each needs t guardians of its own. */
function disputedIn({ dispute, backups, heirs, wills = [] }: VerifiedClaimResponse): ReadonlySet<string> {
  const subjects = [
    { id: 'claim', dispute },
    ...backups.map((each) => ({ id: each.manifest.id, dispute: each.dispute })),
    ...[...(heirs?.backups ?? []), ...wills].map((each) => ({ id: each.backupId, dispute: each.dispute })),
  ];
  return new Set(subjects.flatMap((each) => (each.dispute === undefined ? [] : each.id)));
}

function responsesByGuardian(ok: readonly { readonly index: number; readonly value: VerifiedClaimResponse }[]) {
  return new Map(ok.map(({ index, value }) => [parseGuardianIndex(index), value]));
}

/** Backups that at least t current guardians list identically, unless too few hold them intact. */
export function agreedBackups(
  responses: ReadonlyMap<GuardianIndex, VerifiedClaimResponse>,
  config: SealedConfig,
): AgreedBackup[] {
  const reports = [...responses].flatMap(([index, response]) => response.backups.map((value) => ({ index, value })));
  return groupByAgreement(reports, ({ manifest, epochPart }) => `${manifest.id}/${epochPart.id}`)
    .filter((group) => config.size.hasRecoverQuorum(group.indexes.map(parseGuardianIndex)))
    .flatMap(({ value: { manifest, epochPart }, values }) => {
      const views = new Map([...values].map(([index, view]) => [parseGuardianIndex(index), view]));
      const status = readinessOf(views, responses, config.size);
      if (status === 'damaged') return [];
      const times = [...views.values()].map((view) => view.committedAt);
      const committedAt = median(times);
      const [policies] = groupByAgreement(
        [...values].map(([index, { policy }]) => ({ index, value: policy })),
        (policy) => policy.id,
      );
      const isAgreed = policies !== undefined && config.size.hasRecoverQuorum(policies.indexes.map(parseGuardianIndex));
      return { manifest, epochPart, policy: isAgreed ? policies.value : null, status, views, committedAt };
    })
    .sort((a, b) => b.committedAt - a.committedAt || (a.manifest.id < b.manifest.id ? -1 : 1));
}
