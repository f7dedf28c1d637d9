import { Body, Controller, Param } from '@nestjs/common';
import { ADMIN_API, type CaseView, type DismissalRequest } from '@wardkeep/operator';
import type { StatementId } from '@wardkeep/protocol/internal';
import { Database } from '../../platform/database/index.js';
import { Operator, type OperatorCaller, Route } from '../../platform/http/index.js';
import { claimProblem } from '../claims/claim-problems.js';
import { DismissalService } from '../claims/pause/dismissal.service.js';
import { PauseService } from '../claims/pause/pause.service.js';
import { ClaimStatusService } from '../claims/status/claim-status.service.js';
import { CasesService } from './cases.service.js';
import { KeyQuestionsService } from './key-questions.service.js';

@Controller()
export class ObjectionsController {
  constructor(
    private readonly db: Database,
    private readonly claimStatus: ClaimStatusService,
    private readonly cases: CasesService,
    private readonly questions: KeyQuestionsService,
    private readonly pauses: PauseService,
    private readonly dismissals: DismissalService,
  ) {}

  @Route(ADMIN_API.pause)
  async pause(@Param('claimId') claimId: StatementId, @Operator() operator: OperatorCaller): Promise<CaseView> {
    const pause = await this.pauses.pause(claimId, { operator });
    if (!(await this.pauses.confirm(pause)))
      throw claimProblem(
        'PAUSE_UNCONFIRMED',
        'this node has stored the pause, but too few guardians have confirmed it',
      );
    return this.cases.get(claimId);
  }

  @Route(ADMIN_API.dismissObjections)
  async dismiss(
    @Param('claimId') claimId: StatementId,
    @Body() { ids }: DismissalRequest,
    @Operator() operator: OperatorCaller,
  ): Promise<CaseView> {
    const questions = await this.questions.list(await this.claimStatus.get(this.db, claimId));
    const questionIds = questions.map(({ id }) => id);
    await this.dismissals.dismiss(claimId, ids, questionIds, operator);
    return this.cases.get(claimId);
  }
}
