import { Module } from '@nestjs/common';
import { EnrolmentModule } from '../enrolment/enrolment.module.js';
import { InvitesModule } from '../invites/invites.module.js';
import { SyncModule } from '../sync/sync.module.js';
import { AttemptConditions } from './attempts/attempt-conditions.js';
import { AttemptCounters } from './attempts/attempt-counters.js';
import { AttemptRepository } from './attempts/attempt.repository.js';
import { AttemptsController } from './attempts/attempts.controller.js';
import { EvaluationService } from './attempts/evaluation.service.js';
import { HeldPartsReader } from './attempts/held-parts.js';
import { TicketHandler } from './attempts/ticket.handler.js';
import { TicketService } from './attempts/ticket.service.js';
import { UnlockHandler } from './attempts/unlock.handler.js';
import { CaseNotesController } from './cases/case-notes.controller.js';
import { CaseNotes } from './cases/case-notes.js';
import { CaseRecords } from './cases/case-records.js';
import { CasesController } from './cases/cases.controller.js';
import { CasesService } from './cases/cases.service.js';
import { ChecklistsController } from './cases/checklists.controller.js';
import { DeathNoticeService } from './cases/death-notice.service.js';
import { DeathNoticesController } from './cases/death-notices.controller.js';
import { EvidenceService } from './cases/evidence.service.js';
import { HeirsCase } from './cases/heirs-case.js';
import { MatchService } from './cases/match.service.js';
import { OwnChecklists } from './cases/own-checklists.js';
import { PracticeService } from './cases/practice.service.js';
import { UnlockService } from './cases/unlock.service.js';
import { VoteService } from './cases/vote.service.js';
import { ClaimsController } from './claims/claims.controller.js';
import { ClaimsService } from './claims/claims.service.js';
import { EvidenceIntake } from './claims/evidence-intake.js';
import { OwnerCaseSource } from './claims/owner-case-source.js';
import { OwnerKeyHandler } from './releases/owner-key.handler.js';
import { ReleaseHandler } from './releases/release.handler.js';
import { ReleaseRequestHandler } from './releases/release-request.handler.js';
import { ReleaseService } from './releases/release.service.js';
import { ReleasesController } from './releases/releases.controller.js';
import { AdmissionCodeRepository } from './standing/admission-code.repository.js';
import { AdmissionHandler } from './standing/admission.handler.js';
import { AdmissionService } from './standing/admission.service.js';
import { BackupContentsReader } from './standing/backup-contents.js';
import { CaseNoteRepository } from './standing/case-note.repository.js';
import { ClaimAdmission } from './standing/claim-admission.js';
import { ClaimedBackups } from './standing/claimed-backups.js';
import { ClaimFactsReader } from './standing/claim-facts.js';
import { CertifiedHandler } from './standing/certified.handler.js';
import { ClaimNews } from './standing/claim-news.js';
import { ClaimNameRepository } from './standing/claim-name.repository.js';
import { HeirsCertificates } from './standing/heirs-certificates.js';
import { HeirsStanding } from './standing/heirs-standing.js';
import { HoldHandler } from './standing/hold.handler.js';
import { JoinHandler } from './standing/join.handler.js';
import { MatchHandler } from './standing/match.handler.js';
import { NoticeRepository } from './standing/notice.repository.js';
import { OwnerNoticeRepository } from './standing/owner-notice.repository.js';
import { PeopleConcerned } from './standing/people-concerned.js';
import { KeptDetailsRepository } from './standing/kept-details.repository.js';
import { KeptDetails } from './standing/kept-details.js';
import { NamedPeople } from './standing/named-people.js';
import { Plans } from './standing/plans.js';
import { ClaimHandler } from './standing/claim.handler.js';
import { ClaimableBackups } from './standing/claimable-backups.js';
import { ClaimTags } from './standing/claim-tags.js';
import { ClaimIdentities } from './standing/claim-identities.js';
import { ClaimPlaces } from './standing/claim-places.js';
import { ClaimCountsRepository } from './standing/claim-counts.repository.js';
import { ClaimRepository } from './standing/claim.repository.js';
import { ClaimSettling } from './standing/claim-settling.js';
import { DeathNoticeHandler } from './standing/death-notice.handler.js';
import { DeathNoticeRepository } from './standing/death-notice.repository.js';
import { DeathQuestionRepository } from './standing/death-question.repository.js';
import { DeathQuestions } from './standing/death-questions.js';
import { Erasure } from './standing/erasure.js';
import { EvidenceHandler } from './standing/evidence.handler.js';
import { EvidenceKeys } from './standing/evidence-keys.js';
import { EvidenceRoom } from './standing/evidence-room.js';
import { EvidenceRepository } from './standing/evidence.repository.js';
import { ExpirySweeper } from './standing/expiry.sweeper.js';
import { IdentityCheck } from './standing/identity-check.js';
import { OverridableKeys } from './standing/overridable-keys.js';
import { OverrideHandler } from './standing/override.handler.js';
import { ReleaseRepository } from './standing/release.repository.js';
import { StatementAgeRepository } from './standing/statement-age.repository.js';
import { StandingService } from './standing/standing.service.js';
import { VetoHandler } from './standing/veto.handler.js';
import { VoteHandler } from './standing/vote.handler.js';
import { VouchHandler } from './standing/vouch.handler.js';
import { Vouching } from './standing/vouching.js';
import { WindingDownNews } from './standing/winding-down-news.js';
import { WithdrawHandler } from './standing/withdraw.handler.js';

/** Recovery from the claim to the release: how claims stand, guesses, parts handed over, and the doors of claimants and operators. */
@Module({
  imports: [EnrolmentModule, InvitesModule, SyncModule],
  controllers: [
    ClaimsController,
    CasesController,
    CaseNotesController,
    ChecklistsController,
    DeathNoticesController,
    AttemptsController,
    ReleasesController,
  ],
  providers: [
    AdmissionCodeRepository,
    AdmissionHandler,
    AdmissionService,
    AttemptConditions,
    AttemptCounters,
    AttemptRepository,
    BackupContentsReader,
    CaseNoteRepository,
    CaseNotes,
    CaseRecords,
    CertifiedHandler,
    ClaimNameRepository,
    ClaimNews,
    HeirsCase,
    HeirsCertificates,
    HeirsStanding,
    HoldHandler,
    JoinHandler,
    MatchHandler,
    MatchService,
    NoticeRepository,
    OwnerNoticeRepository,
    PeopleConcerned,
    Plans,
    CasesService,
    ClaimAdmission,
    ClaimedBackups,
    ClaimFactsReader,
    ClaimHandler,
    ClaimIdentities,
    ClaimTags,
    ClaimPlaces,
    ClaimCountsRepository,
    ClaimRepository,
    ClaimsService,
    ClaimSettling,
    DeathNoticeHandler,
    DeathNoticeRepository,
    DeathNoticeService,
    DeathQuestionRepository,
    DeathQuestions,
    Erasure,
    EvaluationService,
    EvidenceHandler,
    EvidenceIntake,
    EvidenceKeys,
    EvidenceRepository,
    EvidenceRoom,
    EvidenceService,
    ExpirySweeper,
    HeldPartsReader,
    IdentityCheck,
    KeptDetails,
    KeptDetailsRepository,
    NamedPeople,
    OverridableKeys,
    OverrideHandler,
    OwnChecklists,
    OwnerCaseSource,
    OwnerKeyHandler,
    PracticeService,
    ReleaseHandler,
    ReleaseRepository,
    ReleaseRequestHandler,
    ReleaseService,
    StandingService,
    StatementAgeRepository,
    ClaimableBackups,
    TicketHandler,
    TicketService,
    UnlockHandler,
    UnlockService,
    VetoHandler,
    VoteHandler,
    VoteService,
    VouchHandler,
    Vouching,
    WindingDownNews,
    WithdrawHandler,
  ],
  exports: [
    AttemptCounters,
    ClaimNews,
    ClaimCountsRepository,
    ClaimRepository,
    ClaimSettling,
    DeathQuestions,
    EvidenceKeys,
    EvidenceRepository,
    EvidenceRoom,
    IdentityCheck,
    NamedPeople,
    NoticeRepository,
    OwnerNoticeRepository,
    PeopleConcerned,
    Plans,
    StandingService,
  ],
})
export class RecoveryModule {}
