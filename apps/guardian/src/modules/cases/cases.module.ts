import { Module } from '@nestjs/common';
import { AuthModule } from '../auth/auth.module.js';
import { BackupsModule } from '../backups/backups.module.js';
import { ClaimsModule } from '../claims/claims.module.js';
import { InvitesModule } from '../federation/invites/invites.module.js';
import { InheritanceModule } from '../inheritance/inheritance.module.js';
import { MemberListModule } from '../member-list/member-list.module.js';
import { RecoveryModule } from '../recovery/recovery.module.js';
import { ReleaseModule } from '../release/release.module.js';
import { AssignmentsController } from './assignments.controller.js';
import { AssignmentsService } from './assignments.service.js';
import { CaseBackupService } from './case-backup.service.js';
import { CaseNoteRepository } from './case-note.repository.js';
import { CaseNotesController } from './case-notes.controller.js';
import { CaseNotesService } from './case-notes.service.js';
import { CaseOverridesService } from './case-overrides.service.js';
import { CaseProgressService } from './case-progress.service.js';
import { CaseRecordsService } from './case-records.service.js';
import { CaseTasksService } from './case-tasks.service.js';
import { CasesController } from './cases.controller.js';
import { CasesService } from './cases.service.js';
import { ChecklistsController } from './checklists.controller.js';
import { ChecklistsService } from './checklists.service.js';
import { ClaimCountsRepository } from './claim-counts.repository.js';
import { ContestedClaimRepository } from './contested-claim.repository.js';
import { ContestedClaimsService } from './contested-claims.service.js';
import { DeathNoticeViewService } from './death-notice-view.service.js';
import { DeathNoticesController } from './death-notices.controller.js';
import { ExecutorNameService } from './executor-name.service.js';
import { InheritanceCaseService } from './inheritance-case.service.js';
import { ObjectionsController } from './objections.controller.js';
import { KeyHistoryService } from './key-history.service.js';
import { KeyQuestionsService } from './key-questions.service.js';
import { OverridesController } from './overrides.controller.js';
import { VotesController } from './votes.controller.js';
import { CaseWillService } from './case-will.service.js';
import { WillsController } from './wills.controller.js';
import { ReleaseDatesService } from './release-dates.service.js';

/** The operators' view of claims. */
@Module({
  imports: [
    AuthModule,
    BackupsModule,
    ClaimsModule,
    InheritanceModule,
    InvitesModule,
    MemberListModule,
    RecoveryModule,
    ReleaseModule,
  ],
  controllers: [
    AssignmentsController,
    CaseNotesController,
    CasesController,
    ObjectionsController,
    VotesController,
    OverridesController,
    WillsController,
    ChecklistsController,
    DeathNoticesController,
  ],
  providers: [
    AssignmentsService,
    CaseBackupService,
    CaseNoteRepository,
    CaseNotesService,
    CaseOverridesService,
    CaseProgressService,
    CaseRecordsService,
    CaseTasksService,
    CaseWillService,
    CasesService,
    ChecklistsService,
    ClaimCountsRepository,
    ContestedClaimRepository,
    ContestedClaimsService,
    DeathNoticeViewService,
    ExecutorNameService,
    KeyHistoryService,
    KeyQuestionsService,
    InheritanceCaseService,
    ReleaseDatesService,
  ],
  exports: [CaseTasksService],
})
export class CasesModule {}
