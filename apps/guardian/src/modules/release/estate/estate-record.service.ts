import { Injectable } from '@nestjs/common';
import { encodeBase64url, sha256, utf8 } from '@wardkeep/crypto/internal';
import {
  type ClaimantDetails,
  digestField,
  type EstateItem,
  type EstateRecord,
  type EstateRelease,
  hasRecordGap,
  isClosedStatus,
  type KemOffer,
  MAX_ESTATE_ENTRIES,
  mayFollowReleases,
  memoryOf,
  parseEnvelopeOf,
  requireEpochStarted,
  requireFresh,
  sealEstateRecord,
  statementIdField,
  verificationWords,
  verifyKemOffer,
  verifyParsed,
  withoutUnmatched,
} from '@wardkeep/protocol/internal';
import { Clock } from '../../../platform/clock/clock.js';
import { Database } from '../../../platform/database/index.js';
import { fromInput } from '../../../platform/problem/index.js';
import { claimProblem } from '../../claims/claim-problems.js';
import type { ClaimRow } from '../../claims/claim.repository.js';
import { ClaimIdentityService } from '../../claims/identity/claim-identity.service.js';
import { signerOf } from '../../claims/signer-of.js';
import { ClaimFactsService } from '../../claims/status/claim-facts.service.js';
import type { BackupSnapshot, ClaimSnapshot } from '../../claims/status/claim-snapshot.js';
import { ClaimStatusService } from '../../claims/status/claim-status.service.js';
import { hasJoined } from '../../inheritance/claim-progress.js';
import { InheritanceIdentityService } from '../../inheritance/inheritance-identity.service.js';
import { FederationService } from '../../membership/federation.service.js';
import { findingsOf, stateOf, statusOf } from './estate-entries.js';
import { EstateReleasesService, type ItemRelease, versionsOfHeir } from './estate-releases.service.js';

/** What one reader may see. */
interface Scope {
  readonly versions: readonly BackupSnapshot[];
  readonly showsNames: boolean;
  /** Whether an item's releases to other claims are listed. */
  showsOthers(version: BackupSnapshot): boolean;
}

/** Gives heirs and operators the record of an estate (docs/protocol/estate.md). */
@Injectable()
export class EstateRecordService {
  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly facts: ClaimFactsService,
    private readonly claimStatus: ClaimStatusService,
    private readonly identities: ClaimIdentityService,
    private readonly people: InheritanceIdentityService,
    private readonly releases: EstateReleasesService,
  ) {}

  /** @throws ProblemError CLAIM_NOT_FOUND, CLAIM_NOT_JOINED, CLAIM_CLOSED, NOT_APPROVED, FEDERATION_MOVED */
  async getForOperator(claimId: string): Promise<EstateRecord> {
    const snapshot = await this.#getApproved(claimId);
    return this.#describe(snapshot, { versions: snapshot.backups, showsNames: true, showsOthers: () => true });
  }

  /**
   * @param text - A `claim-query`, signed by the session key of the claim or of a join.
   * @returns The record, sealed to the query's X-Wing key.
   * @throws ProblemError as {@link getForOperator}, and WRONG_SIGNER, WRONG_NONCE, CLOCK_SKEW, …
   */
  async sealForHeir(text: string, kem: KemOffer): Promise<{ epoch: number; sealed: string }> {
    const query = await fromInput(() => parseEnvelopeOf(text, 'claim-query'));
    const { claimId, signer, issuedAt, nonce, epoch } = query.body;
    const membership = await this.federation.current();
    const { federationId } = membership;
    const claim = await this.claimStatus.getClaim(claimId);
    const signerKey = hasJoined(await this.facts.of(this.db, claimId), signer.key) ? signer.key : claim.session_key;
    await fromInput(() => {
      requireEpochStarted(query.body, membership);
      verifyParsed(query, { federationId, signerKey });
      requireFresh(issuedAt, this.clock.now());
      verifyKemOffer(kem, nonce);
    });
    const snapshot = await this.#getApproved(claimId);
    const record = await this.#describe(snapshot, scopeOfHeir(snapshot, signerKey));
    const sealed = await sealEstateRecord({ federationId, epoch, queryId: query.id }, kem.key, record);
    return { epoch: membership.current.epoch, sealed };
  }

  async #getApproved(claimId: string): Promise<ClaimSnapshot> {
    const snapshot = await this.claimStatus.getForClaimant(claimId);
    const { claim, state, tally, ballot, membership } = snapshot;
    // Throws on a departed guardian, which hears of no further release.
    this.federation.self(membership);
    if (claim.kind !== 'inheritance')
      throw claimProblem('CLAIM_NOT_JOINED', 'only an inheritance claim has a record of the estate');
    // Without its names the claim covers no item, and the record would say that there was none.
    if (claim.erased_at !== null)
      throw claimProblem('CLAIM_CLOSED', 'the details of this claim are erased', { claimStatus: claim.status });
    if (state.approvedAt === null) {
      // No further approval can help.
      if (state.isRejected === true || isClosedStatus(state.status))
        throw claimProblem('CLAIM_CLOSED', 'this claim has ended without standing approvals, so it has no record', {
          claimStatus: state.isRejected === true ? 'rejected' : state.status,
        });
      const counts = { approvals: tally.approvals.size, approvalsNeeded: ballot.config.size.approvalThreshold };
      throw claimProblem('NOT_APPROVED', 'a claim has a record of the estate only while a quorum approves it', counts);
    }
    return snapshot;
  }

  async #describe(snapshot: ClaimSnapshot, scope: Scope): Promise<EstateRecord> {
    const { claim, membership, damaged } = snapshot;
    const now = this.clock.now();
    const details = scope.showsNames ? await this.#findDetails(claim) : null;
    const states = await this.people.listNames(snapshot);
    const names = details === null ? [] : [details.identity, ...(details.otherNames ?? [])];
    const { diedOn, evidence, votes } = findingsOf(snapshot);
    const versions = oneForEachItem(scope.versions);
    const isCut = [evidence, votes, versions].some(({ length }) => length > MAX_ESTATE_ENTRIES);
    return {
      asOf: now,
      reportedBy: [this.federation.self(membership).name],
      federation: membership.current.name,
      words: [...verificationWords(statementIdField.parse(claim.claim_id))],
      status: statusOf(snapshot, now),
      deceased: names.filter((_, place) => (states[place]?.searchedSince ?? null) !== null).map(personOf),
      claimant: details?.claimant === undefined ? null : personOf(details.claimant),
      diedOn,
      evidence: evidence.slice(0, MAX_ESTATE_ENTRIES),
      votes: votes.slice(0, MAX_ESTATE_ENTRIES),
      items: await this.#describeItems(snapshot, versions.slice(0, MAX_ESTATE_ENTRIES), scope, now),
      mayLackEntries: isCut || damaged.length > 0 || claim.identity_status !== 'matches',
    };
  }

  async #describeItems(snapshot: ClaimSnapshot, versions: readonly BackupSnapshot[], scope: Scope, now: number) {
    const all = await this.releases.list(snapshot, versions);
    const memory = memoryOf(snapshot.membership);
    const items: EstateItem[] = [];
    for (const version of versions) {
      const { backupId, committedAt, enrolledAt, isIncomplete } = version;
      const showsOthers = scope.showsOthers(version);
      const shown = all.filter(
        (each) => each.backupId === backupId && (showsOthers || each.claimId === snapshot.claim.claim_id),
      );
      // A restore from copies forgets the releases that followed them (promise 11).
      const mayHaveForgotten = hasRecordGap(memory) || memory.restarts.some((at) => at > enrolledAt);
      const releases = shown.slice(0, MAX_ESTATE_ENTRIES).map((each) => this.#describeRelease(snapshot, version, each));
      items.push({
        backupId,
        committedAt,
        ...stateOf(snapshot, version, now),
        releases: await Promise.all(releases),
        mayLackReleases: !showsOthers || isIncomplete || mayHaveForgotten || shown.length > MAX_ESTATE_ENTRIES,
      });
    }
    return items.sort((a, b) => a.committedAt - b.committedAt);
  }

  async #describeRelease(
    snapshot: ClaimSnapshot,
    version: BackupSnapshot,
    { claim, claimId, manifestId, at, by, isComplete }: ItemRelease,
  ): Promise<EstateRelease> {
    const heir = claim === null ? undefined : (await this.#findDetails(claim))?.claimant;
    const { commits, versions } = version.record;
    const number = [...commits, ...versions].find((each) => each.manifestId === manifestId)?.backupVersion;
    return {
      id: digestField.parse(encodeBase64url(sha256(utf8(`${claimId}/${manifestId}`)))),
      claim: claimId === snapshot.claim.claim_id ? 'this' : claim?.kind === 'recovery' ? 'recovery' : 'other',
      to: heir === undefined ? null : personOf(heir),
      at,
      by: by.map((each) => signerOf(each, snapshot.membership)).sort((a, b) => a.guardian - b.guardian),
      isComplete,
      isEarlierVersion: number !== undefined && number < version.backupVersion,
    };
  }

  /** A claimant can seal other names to one guardian than those that the claim signs. */
  async #findDetails(claim: ClaimRow): Promise<ClaimantDetails | null> {
    return claim.identity_status === 'matches' ? this.identities.findDetails(claim) : null;
  }
}

/** An heir sees his own items, and the claimant also any that he has received. An unconfirmed join sees no name. */
function scopeOfHeir(snapshot: ClaimSnapshot, sessionKey: string): Scope {
  const isClaimant = sessionKey === snapshot.claim.session_key;
  const own = new Set(versionsOfHeir(snapshot, sessionKey));
  return {
    versions: withoutUnmatched(snapshot.backups).filter(
      (each) => own.has(each) || (isClaimant && each.state.status === 'released'),
    ),
    showsNames: isClaimant || own.size > 0,
    showsOthers: (version) => own.has(version) && mayFollowReleases(version, snapshot.state),
  };
}

/** The version that speaks for each item. Items with a certificate come first, because anyone can plant the others. */
function oneForEachItem(versions: readonly BackupSnapshot[]): BackupSnapshot[] {
  const rankOf = ({ isClaimable, state }: BackupSnapshot): number =>
    4 * Number(isClaimable) + 2 * Number(state.certificate !== null) + Number(state.heirs?.refusal === null);
  const items = new Map<string, BackupSnapshot>();
  for (const version of versions.toSorted((a, b) => rankOf(b) - rankOf(a) || b.backupVersion - a.backupVersion))
    if (!items.has(version.backupId)) items.set(version.backupId, version);
  return [...items.values()];
}

const personOf = ({ givenNames, surname, dateOfBirth }: ClaimantDetails['identity']) => ({
  givenNames,
  surname,
  dateOfBirth,
});
