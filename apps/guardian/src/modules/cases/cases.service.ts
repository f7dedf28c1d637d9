import { Injectable } from '@nestjs/common';
import type { CasesQuery, CasesResponse, CaseSummary, CaseView } from '@wardkeep/operator';
import {
  CLAIM_STATUSES,
  type ClaimantDetails,
  claimRules,
  type ClaimStatus,
  CLOSED_STATUSES,
  mayShareMeeting,
  otherSpellings,
  unlockOf,
  verificationWords,
} from '@wardkeep/protocol/internal';
import { Clock } from '../../platform/clock/clock.js';
import { Database } from '../../platform/database/index.js';
import { SettingsRepository } from '../../platform/settings/settings.repository.js';
import { LIVE } from '../claims/claim-queries.js';
import { ClaimRepository } from '../claims/claim.repository.js';
import { ClaimIdentityService } from '../claims/identity/claim-identity.service.js';
import { type ClaimSnapshot, findVoidingCause, itemsOf } from '../claims/status/claim-snapshot.js';
import { DismissalService } from '../claims/pause/dismissal.service.js';
import { signerOf } from '../claims/signer-of.js';
import { ClaimStatusService } from '../claims/status/claim-status.service.js';
import { acceptedOf } from '../statements/accepted-statements.js';
import { CaseBackupService } from './case-backup.service.js';
import { CaseNotesService } from './case-notes.service.js';
import { CaseRecordsService, entryOf, otherClaimOf } from './case-records.service.js';
import { CaseTasksService } from './case-tasks.service.js';
import { ContestedClaimsService } from './contested-claims.service.js';
import {
  admissionViews,
  decisionOf,
  findVetoTime,
  hasEnded,
  overrideViews,
  shownStatusOf,
  unlockViews,
  vetoViews,
  voteViews,
} from './decision-views.js';
import { identityView } from './identity-view.js';
import { InheritanceCaseService } from './inheritance-case.service.js';
import { ReleaseDatesService } from './release-dates.service.js';
import { MeetingService } from '../inheritance/meeting.service.js';

type IdentityView = NonNullable<CaseView['identity']>;

/** Anyone can open claims, so only the newest are compared with a case's name. The others are approved one by one. */
const SPELLINGS = { searched: 100, shown: 6 };

/** Builds the operators' views of claims. */
@Injectable()
export class CasesService {
  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly tasks: CaseTasksService,
    private readonly claims: ClaimRepository,
    private readonly records: CaseRecordsService,
    private readonly identities: ClaimIdentityService,
    private readonly claimStatus: ClaimStatusService,
    private readonly dismissals: DismissalService,
    private readonly contested: ContestedClaimsService,
    private readonly meetings: MeetingService,
    private readonly heirs: InheritanceCaseService,
    private readonly notes: CaseNotesService,
    private readonly backups: CaseBackupService,
    private readonly dates: ReleaseDatesService,
    private readonly settings: SettingsRepository,
  ) {}

  /**
   * Newest first.
   *
   * @param mayCall - Whether the operator may see the calls to owners, whose ids then come with the `todo` cases.
   */
  async list(query: CasesQuery, mayCall = false): Promise<CasesResponse> {
    const read = this.tasks.newReader();
    const { todo, totals } = await this.tasks.overview(query, read);
    const rows =
      query.status === 'todo'
        ? await Promise.all(todo.map((claimId) => this.claimStatus.getClaim(claimId)))
        : await this.claims.list(this.db, statusesOf(query.status), query);
    const summaries: CaseSummary[] = [];
    for (const row of rows) {
      const snapshot = await read(row.claim_id, row);
      const details = await this.identities.findDetails(row);
      const lastNote = await this.notes.findLast(row.claim_id);
      summaries.push({ ...(await this.summarize(snapshot, this.identityViewOf(details))), lastNote });
    }
    const callIds = mayCall && query.status === 'todo' ? await this.tasks.listCalls(read) : undefined;
    return { cases: summaries, ...totals, ...(callIds && { callIds }) };
  }

  /** @throws ProblemError CLAIM_NOT_FOUND */
  async get(claimId: string, page = 1): Promise<CaseView> {
    const snapshot = await this.claimStatus.get(this.db, claimId);
    const { claim, state, membership, ballot } = snapshot;
    const details = await this.identities.findDetails(claim);
    const identity = this.identityViewOf(details);
    const others = claim.lookup_tag === null ? [] : await this.claims.listByLookupTag(this.db, claim.lookup_tag);
    const unlocks = await this.records.unlocksOf(
      claimId,
      snapshot.backups.map(({ row }) => row.manifest_id),
    );
    const forEveryClaim = unlocks.filter((row) => row.claim_id === null);
    // A match would show that the deceased has a backup, which guardians learn only with the q-th approval.
    const hidesMatches = claimRules(claim.kind).isForHeirs && state.approvedAt === null;
    const timeline = [...(await this.records.timelineOf(claimId)), ...forEveryClaim]
      .filter(({ type }) => !hidesMatches || type !== 'backup-match')
      .map(entryOf);
    const objections = await this.dismissals.list(snapshot.facts, this.tasks.findOwnIndex(membership));
    const notes = await this.notes.list(claimId);
    const people = await this.heirs.openPeople(snapshot);
    const voidedBy = findVoidingCause(snapshot, itemsOf(snapshot));
    return {
      ...(await this.summarize(snapshot, identity)),
      lastNote: notes.at(-1)?.text ?? null,
      notes,
      sendsMail: (await this.settings.find('mail')) !== null,
      identity,
      path: claim.path,
      approvedAt: state.approvedAt,
      ...(voidedBy !== undefined && { voidedBy }),
      rejectionsToClose: ballot.config.size.rejectionsToClose,
      ...(await this.backups.describeAll(snapshot, people, page)),
      earlierClaims: others
        .filter((other) => other.claim_id !== claimId && other.opened_at <= claim.opened_at)
        .map(otherClaimOf),
      contestedClaims: await this.contested.list(snapshot, details),
      otherSpellings: await this.listOtherSpellings(snapshot, identity),
      contradictions: await this.meetings.listContradictions(this.db, claim),
      votes: voteViews(snapshot),
      objections: objections.map(({ by, ...objection }) => ({ ...objection, ...signerOf(by, membership) })),
      unlocks: unlockViews(
        unlocks.map((row) => unlockOf(acceptedOf(row, 'unlock'))),
        membership,
      ),
      overrides: overrideViews(snapshot),
      vetoes: vetoViews(snapshot.facts.vetoes),
      equivocations: await this.records.equivocationsOn(claimId),
      ...admissionViews(snapshot, this.tasks.findOwnIndex(membership)),
      evidence: await this.records.evidenceOf(claimId),
      heirs: await this.heirs.describe(snapshot, people),
      ...(claim.erased_at === null ? {} : { erasedAt: claim.erased_at }),
      timeline: timeline.sort((a, b) => a.receivedAt - b.receivedAt),
    };
  }

  private async listOtherSpellings({ claim, membership }: ClaimSnapshot, own: IdentityView | null) {
    const now = this.clock.now();
    const isRecovery = (row: typeof claim): boolean => row.kind === 'recovery' && row.practice !== 1;
    if (own === null || !isRecovery(claim) || otherSpellings(own, now).length === 0) return [];
    const found = [];
    for (const row of (await this.claims.list(this.db, LIVE, { limit: SPELLINGS.searched }))
      .filter(isRecovery)
      .reverse()) {
      const identity = this.identityViewOf(await this.identities.findDetails(row));
      if (identity === null || !mayShareMeeting(own, identity, now)) continue;
      const other = await this.claimStatus.snapshotOf(this.db, row);
      if (decisionOf(other, this.tasks.findOwnIndex(membership)) === null)
        found.push({ claimId: row.claim_id, words: verificationWords(row.claim_id), identity });
      if (found.length === SPELLINGS.shown) break;
    }
    return found;
  }

  private async summarize(
    snapshot: ClaimSnapshot,
    identity: IdentityView | null,
  ): Promise<Omit<CaseSummary, 'lastNote'>> {
    const { claim, state, ballot, tally, membership } = snapshot;
    const { approvals, rejecters } = tally;
    const ownDecision = decisionOf(snapshot, this.tasks.findOwnIndex(membership));
    const status = shownStatusOf(snapshot);
    const { tasks, ...progress } = await this.tasks.progressOf(snapshot);
    const stopped = [...snapshot.backups, ...snapshot.wills].filter((each) => each.state.status === 'vetoed');
    const isDisputed = stopped.length > 0 && stopped.every((each) => each.isDisputed);
    const hasDate = ['ready', 'blocked'].includes(progress.stage) || progress.waitEndsAt !== null;
    const isDateEstimated =
      hasDate && snapshot.backups.some((each) => this.dates.find(snapshot, each)?.isEstimate === true);
    const awaitedGuardians = progress.waitEndsAt === null ? null : this.dates.findAwaited(snapshot);
    const vetoedAt = findVetoTime(snapshot, progress.hasVeto);
    return {
      claimId: claim.claim_id,
      kind: claim.kind,
      practice: claim.practice === 1,
      words: verificationWords(claim.claim_id),
      status,
      identityStatus: claim.identity_status,
      name: identity?.display ?? null,
      ...(identity?.display && {
        typedIdentity: {
          surname: identity.surname,
          givenNames: identity.givenNames,
          dateOfBirth: identity.dateOfBirth,
        },
      }),
      openedAt: claim.opened_at,
      expiresAt: state.expiresAt,
      approvals: approvals.size,
      rejections: rejecters.size,
      approvalsNeeded: ballot.config.size.approvalThreshold,
      ownDecision,
      needsVote: tasks.some(({ kind }) => kind === 'vote' || (kind === 'check-death' && ownDecision === null)),
      isUnadmitted: progress.stage === 'unadmitted',
      progress: {
        ...progress,
        ...(isDisputed && { isDisputed }),
        tasks: tasks.map(({ occasion: _occasion, ...task }) => task),
      },
      ...(hasEnded(snapshot, this.clock.now()) && { hasEnded: true }),
      ...(vetoedAt !== undefined && { vetoedAt }),
      ...(isDateEstimated && { isDateEstimated }),
      ...(awaitedGuardians !== null && { awaitedGuardians }),
      delayEndsAt: state.delayEndsAt,
      assignedTo: claim.assigned_to,
    };
  }

  private identityViewOf(details: ClaimantDetails | null): IdentityView | null {
    return details === null ? null : identityView(details, this.clock.now());
  }
}

function statusesOf(asked: Exclude<CasesQuery['status'], 'todo'>): readonly ClaimStatus[] {
  if (asked === 'all') return CLAIM_STATUSES;
  if (asked === 'live') return LIVE;
  return asked === 'closed' ? CLOSED_STATUSES : [asked];
}
