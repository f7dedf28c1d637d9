import { Body, Controller, Param, Query, Res } from '@nestjs/common';
import {
  ADMIN_API,
  type AdminResponse,
  type BounceRequest,
  type CaseQuery,
  type CasesQuery,
  type CasesResponse,
  type CaseView,
  findUnfoundIdentity,
  type HoldRequest,
  type MatchRequest,
  type PracticeRequest,
  type PracticeResponse,
  type UnlockRequest,
} from '@wardkeep/operator';
import type { StatementId } from '@wardkeep/protocol/internal';
import type { Response } from 'express';
import { Operator, type OperatorCaller, Route } from '../../platform/http/index.js';
import { EvidenceService } from '../claims/evidence/evidence.service.js';
import { ClaimAdmissionService } from '../claims/intake/claim-admission.service.js';
import { IntakeLimitService } from '../claims/intake/intake-limit.service.js';
import { PracticeService } from '../claims/intake/practice.service.js';
import { BounceService } from '../inheritance/bounce.service.js';
import { MatchService } from '../inheritance/match.service.js';
import { MemberListService } from '../member-list/member-list.service.js';
import { UnlockService } from '../release/attempts/unlock.service.js';
import { CasesService } from './cases.service.js';
import { ReleaseDatesService } from './release-dates.service.js';

/** The operators' endpoints for reviewing and deciding claims. */
@Controller()
export class CasesController {
  constructor(
    private readonly cases: CasesService,
    private readonly matches: MatchService,
    private readonly unlocks: UnlockService,
    private readonly evidence: EvidenceService,
    private readonly admission: IntakeLimitService,
    private readonly admissions: ClaimAdmissionService,
    private readonly practice: PracticeService,
    private readonly bounces: BounceService,
    private readonly dates: ReleaseDatesService,
    private readonly members: MemberListService,
  ) {}

  @Route(ADMIN_API.cases)
  async list(@Query() query: CasesQuery, @Operator() operator: OperatorCaller): Promise<CasesResponse> {
    await this.dates.refreshInbox();
    return this.cases.list(query, operator.role !== 'viewer');
  }

  @Route(ADMIN_API.case)
  async get(
    @Param('claimId') claimId: string,
    @Query() { page }: CaseQuery,
    @Operator() { role }: OperatorCaller,
  ): Promise<CaseView> {
    await this.dates.refreshCase(claimId);
    const view = await this.cases.get(claimId, page);
    const sought = role === 'viewer' ? null : findUnfoundIdentity(view);
    const similarMembers = sought === null ? [] : await this.members.listSimilar(sought);
    return similarMembers.length === 0 ? view : { ...view, similarMembers };
  }

  @Route(ADMIN_API.evidence)
  openEvidence(@Param('claimId') claimId: string, @Param('digest') digest: string): Promise<AdminResponse<'evidence'>> {
    return this.evidence.open(claimId, digest);
  }

  /** Sends the raw file. It is untrusted, so the headers force a download and forbid active content. */
  @Route(ADMIN_API.evidenceFile)
  async downloadEvidence(
    @Param('claimId') claimId: string,
    @Param('digest') digest: string,
    @Res() response: Response,
  ): Promise<void> {
    const { mediaType, content } = await this.evidence.read(claimId, digest);
    const name = `evidence-${digest.slice(0, 8)}.${mediaType.slice(mediaType.indexOf('/') + 1)}`;
    response
      .set({
        'Content-Type': mediaType,
        'Content-Disposition': `attachment; filename="${name}"`,
        'Content-Security-Policy': "default-src 'none'; sandbox",
        'Cross-Origin-Resource-Policy': 'same-origin',
        'X-Content-Type-Options': 'nosniff',
      })
      .send(Buffer.from(content));
  }

  @Route(ADMIN_API.admit)
  async admit(@Param('claimId') claimId: StatementId, @Operator() operator: OperatorCaller): Promise<CaseView> {
    await this.admissions.admit(claimId, operator);
    return this.cases.get(claimId);
  }

  @Route(ADMIN_API.match)
  async match(
    @Param('claimId') claimId: StatementId,
    @Body() body: MatchRequest,
    @Operator() operator: OperatorCaller,
  ): Promise<CaseView> {
    await this.matches.match(claimId, body, operator);
    return this.cases.get(claimId);
  }

  @Route(ADMIN_API.hold)
  async hold(
    @Param('claimId') claimId: StatementId,
    @Body() body: HoldRequest,
    @Operator() operator: OperatorCaller,
  ): Promise<CaseView> {
    await this.matches.hold(claimId, body, operator);
    return this.cases.get(claimId);
  }

  @Route(ADMIN_API.bounce)
  async bounce(
    @Param('claimId') claimId: StatementId,
    @Body() body: BounceRequest,
    @Operator() operator: OperatorCaller,
  ): Promise<CaseView> {
    await this.bounces.record(claimId, body, operator);
    return this.cases.get(claimId);
  }

  @Route(ADMIN_API.unlock)
  unlock(
    @Param('claimId') claimId: string,
    @Body() body: UnlockRequest,
    @Operator() operator: OperatorCaller,
  ): Promise<{ id: string; limit: number }> {
    return this.unlocks.unlock(claimId, body, operator);
  }

  @Route(ADMIN_API.createAdmissionCode)
  createAdmissionCode(@Operator() operator: OperatorCaller): Promise<{ code: string; expiresAt: number }> {
    return this.admission.createCode(operator);
  }

  @Route(ADMIN_API.practise)
  practise(@Body() { identity }: PracticeRequest, @Operator() operator: OperatorCaller): Promise<PracticeResponse> {
    return this.practice.open(identity, operator);
  }
}
