// The modules of a node that handles claims, and short names for its services.
import { pino } from 'pino';
import type { Database } from '../platform/database/index.js';
import { TaskRegistry } from '../platform/tasks/task-registry.js';
import { BackupsModule } from '../modules/backups/backups.module.js';
import { NoOwnerChannelsModule } from '../modules/backups/enrolment/enrolment-node.fixture.js';
import { RetirementService } from '../modules/backups/retention/retirement.service.js';
import { BackupRepository } from '../modules/backups/storage/backup.repository.js';
import { CaseNotesService } from '../modules/cases/case-notes.service.js';
import { CasesModule } from '../modules/cases/cases.module.js';
import { CasesService } from '../modules/cases/cases.service.js';
import { DeathNoticeViewService } from '../modules/cases/death-notice-view.service.js';
import { ClaimKindRegistry } from '../modules/claims/claim-kind.registry.js';
import { ClaimNameRepository } from '../modules/claims/claim-name.repository.js';
import { ClaimRepository } from '../modules/claims/claim.repository.js';
import { ClaimsModule } from '../modules/claims/claims.module.js';
import { EvidenceUploadService } from '../modules/claims/evidence/evidence-upload.service.js';
import { EvidenceService } from '../modules/claims/evidence/evidence.service.js';
import { ClaimIdentityService } from '../modules/claims/identity/claim-identity.service.js';
import { IdentityCheckWorker } from '../modules/claims/identity/identity-check.worker.js';
import { ClaimAdmissionService } from '../modules/claims/intake/claim-admission.service.js';
import { ClaimIntakeService } from '../modules/claims/intake/claim-intake.service.js';
import { IntakeLimitService } from '../modules/claims/intake/intake-limit.service.js';
import { ClaimExpiryWorker } from '../modules/claims/retention/claim-expiry.worker.js';
import { ClaimSettlementService } from '../modules/claims/status/claim-settlement.service.js';
import { ClaimStatusService } from '../modules/claims/status/claim-status.service.js';
import { OverrideService } from '../modules/claims/voting/override.service.js';
import { VoteService } from '../modules/claims/voting/vote.service.js';
import { VouchWorker } from '../modules/claims/voting/vouch.worker.js';
import { DeathNoticeService } from '../modules/inheritance/death-notices/death-notice.service.js';
import { InheritanceModule } from '../modules/inheritance/inheritance.module.js';
import { MatchService } from '../modules/inheritance/match.service.js';
import { OwnerNotificationRepository } from '../modules/inheritance/owner-notification.repository.js';
import { EpochTransitionService } from '../modules/membership/epoch-transition.service.js';
import { FederationService } from '../modules/membership/federation.service.js';
import { NotificationsModule } from '../modules/notifications/notifications.module.js';
import { NotificationQueueModule } from '../modules/notifications/queue/notification-queue.module.js';
import { RecoveryModule } from '../modules/recovery/recovery.module.js';
import { EvaluationService } from '../modules/release/attempts/evaluation.service.js';
import { GuessCounterService } from '../modules/release/attempts/guess-counter.service.js';
import { TicketService } from '../modules/release/attempts/ticket.service.js';
import { UnlockService } from '../modules/release/attempts/unlock.service.js';
import { ClaimQueryService } from '../modules/release/claim-query.service.js';
import { HeldPartsService } from '../modules/release/held-parts.service.js';
import { ReleaseModule } from '../modules/release/release.module.js';
import { ReleaseService } from '../modules/release/shares/release.service.js';
import { ParkedStatementService } from '../modules/replication/parked-statement.service.js';
import { RelayModule } from '../modules/relay/relay.module.js';
import { SharedStatementService } from '../modules/replication/shared-statement.service.js';
import { StatementIntakeService } from '../modules/replication/statement-intake.service.js';
import { StatementStoreService } from '../modules/statements/statement-store.service.js';
import { StatementRepository } from '../modules/statements/statement.repository.js';
import { StatementService } from '../modules/statements/statement.service.js';
import type { NodeChoices, startNodeUnderTest } from './node-under-test.js';

type Node = Awaited<ReturnType<typeof startNodeUnderTest>>;

export const claimModulesWith = (more: NodeChoices['imports']): NodeChoices['imports'] => [
  BackupsModule,
  ClaimsModule,
  RecoveryModule,
  InheritanceModule,
  ReleaseModule,
  CasesModule,
  NotificationQueueModule,
  RelayModule,
  ...(more.includes(NotificationsModule) ? [] : [NoOwnerChannelsModule]),
  ...more,
];

export function claimServicesOf(db: Database, { get, keystore }: Pick<Node, 'get' | 'keystore'>) {
  return {
    statements: get(StatementService),
    intake: get(StatementIntakeService),
    parked: get(ParkedStatementService),
    statementRows: get(StatementRepository),
    shared: get(SharedStatementService),
    store: get(StatementStoreService),
    standing: get(ClaimStatusService),
    identities: get(ClaimIdentityService),
    admission: get(IntakeLimitService),
    admissions: get(ClaimAdmissionService),
    counters: get(GuessCounterService),
    claims: get(ClaimIntakeService),
    queries: get(ClaimQueryService),
    claimRows: get(ClaimRepository),
    ownerNotices: get(OwnerNotificationRepository),
    votes: get(VoteService),
    overrides: get(OverrideService),
    matches: get(MatchService),
    deaths: get(DeathNoticeService),
    deathViews: get(DeathNoticeViewService),
    unlocks: get(UnlockService),
    evidence: get(EvidenceService),
    intakeOfEvidence: get(EvidenceUploadService),
    cases: get(CasesService),
    notes: get(CaseNotesService),
    sweeper: get(ClaimExpiryWorker),
    tickets: get(TicketService),
    evaluations: get(EvaluationService),
    releases: get(ReleaseService),
    parts: get(HeldPartsService),
    retirement: get(RetirementService),
    backups: get(BackupRepository),
    identityCheck: get(IdentityCheckWorker),
    moves: get(EpochTransitionService),
    vouching: get(VouchWorker),
    federationService: get(FederationService),

    /** As after a restart. */
    reviveIdentityCheck: () =>
      new IdentityCheckWorker(
        db,
        keystore,
        pino({ level: 'silent' }),
        get(FederationService),
        get(ClaimRepository),
        get(ClaimIdentityService),
        get(ClaimSettlementService),
        get(ClaimNameRepository),
        get(StatementStoreService),
        get(ClaimKindRegistry),
        get(TaskRegistry),
      ),
  };
}
