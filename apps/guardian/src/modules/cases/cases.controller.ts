import { Controller, Get, HttpCode, Post, Res } from '@nestjs/common';
import {
  type BounceRequest,
  bounceRequest,
  type CasesResponse,
  type CaseView,
  type CasesQuery,
  casesQuery,
  digestField,
  type HoldRequest,
  holdRequest,
  type MatchRequest,
  matchRequest,
  type OverrideRequest,
  overrideRequest,
  type PracticeResponse,
  type PracticeRequest,
  practiceRequest,
  type StatementId,
  statementIdField,
  type UnlockRequest,
  unlockRequest,
} from '@wardkeep/protocol/internal';
import type { Response } from 'express';
import {
  Access,
  Operator,
  StepUp,
  ZodBody,
  ZodParam,
  ZodQuery,
  type OperatorCaller,
} from '../../platform/http/index.js';
import { EvidenceService } from '../claims/evidence/evidence.service.js';
import { ClaimAdmissionService } from '../claims/intake/claim-admission.service.js';
import { IntakeLimitService } from '../claims/intake/intake-limit.service.js';
import { PracticeService } from '../claims/intake/practice.service.js';
import { OverrideService } from '../claims/voting/override.service.js';
import { BounceService } from '../inheritance/bounce.service.js';
import { MatchService } from '../inheritance/match.service.js';
import { UnlockService } from '../release/attempts/unlock.service.js';
import { CasesService } from './cases.service.js';

/** The operators' endpoints for reviewing and deciding claims. */
@Controller('/admin/v1')
export class CasesController {
  constructor(
    private readonly cases: CasesService,
    private readonly matches: MatchService,
    private readonly unlocks: UnlockService,
    private readonly evidence: EvidenceService,
    private readonly admission: IntakeLimitService,
    private readonly admissions: ClaimAdmissionService,
    private readonly practice: PracticeService,
    private readonly overrides: OverrideService,
    private readonly bounces: BounceService,
  ) {}

  @Access({ listener: 'admin', role: 'viewer' })
  @Get('cases')
  list(@ZodQuery(casesQuery) query: CasesQuery): Promise<CasesResponse> {
    return this.cases.list(query);
  }

  @Access({ listener: 'admin', role: 'viewer' })
  @Get('cases/:claimId')
  get(@ZodParam('claimId', statementIdField) claimId: string): Promise<CaseView> {
    return this.cases.get(claimId);
  }

  @Access({ listener: 'admin', role: 'viewer' })
  @Get('cases/:claimId/evidence/:digest')
  openEvidence(
    @ZodParam('claimId', statementIdField) claimId: string,
    @ZodParam('digest', digestField) digest: string,
  ): Promise<{ mediaType: string; content: string }> {
    return this.evidence.open(claimId, digest);
  }

  /** Sends the raw file. It is untrusted, so the headers force a download and forbid active content. */
  @Access({ listener: 'admin', role: 'viewer' })
  @Get('cases/:claimId/evidence/:digest/file')
  async downloadEvidence(
    @ZodParam('claimId', statementIdField) claimId: string,
    @ZodParam('digest', digestField) digest: string,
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

  @Access({ listener: 'admin', role: 'case-officer' })
  @HttpCode(200)
  @Post('cases/:claimId/admission')
  async admit(
    @ZodParam('claimId', statementIdField) claimId: StatementId,
    @Operator() operator: OperatorCaller,
  ): Promise<CaseView> {
    await this.admissions.admit(claimId, operator);
    return this.cases.get(claimId);
  }

  @Access({ listener: 'admin', role: 'case-officer' })
  @HttpCode(200)
  @StepUp()
  @Post('cases/:claimId/match')
  async match(
    @ZodParam('claimId', statementIdField) claimId: StatementId,
    @ZodBody(matchRequest) body: MatchRequest,
    @Operator() operator: OperatorCaller,
  ): Promise<CaseView> {
    await this.matches.match(claimId, body, operator);
    return this.cases.get(claimId);
  }

  @Access({ listener: 'admin', role: 'case-officer' })
  @HttpCode(200)
  @Post('cases/:claimId/hold')
  async hold(
    @ZodParam('claimId', statementIdField) claimId: StatementId,
    @ZodBody(holdRequest) body: HoldRequest,
    @Operator() operator: OperatorCaller,
  ): Promise<CaseView> {
    await this.matches.hold(claimId, body, operator);
    return this.cases.get(claimId);
  }

  @Access({ listener: 'admin', role: 'case-officer' })
  @HttpCode(200)
  @StepUp()
  @Post('cases/:claimId/bounce')
  async bounce(
    @ZodParam('claimId', statementIdField) claimId: StatementId,
    @ZodBody(bounceRequest) body: BounceRequest,
    @Operator() operator: OperatorCaller,
  ): Promise<CaseView> {
    await this.bounces.record(claimId, body, operator);
    return this.cases.get(claimId);
  }

  @Access({ listener: 'admin', role: 'case-officer' })
  @HttpCode(200)
  @StepUp()
  @Post('cases/:claimId/override')
  async override(
    @ZodParam('claimId', statementIdField) claimId: StatementId,
    @ZodBody(overrideRequest) body: OverrideRequest,
    @Operator() operator: OperatorCaller,
  ): Promise<CaseView> {
    await this.overrides.override(claimId, body, operator);
    return this.cases.get(claimId);
  }

  @Access({ listener: 'admin', role: 'case-officer' })
  @HttpCode(200)
  @StepUp()
  @Post('cases/:claimId/unlock')
  unlock(
    @ZodParam('claimId', statementIdField) claimId: string,
    @ZodBody(unlockRequest) body: UnlockRequest,
    @Operator() operator: OperatorCaller,
  ): Promise<{ id: string; limit: number }> {
    return this.unlocks.unlock(claimId, body, operator);
  }

  @Access({ listener: 'admin', role: 'case-officer' })
  @Post('admission-codes')
  createAdmissionCode(@Operator() operator: OperatorCaller): Promise<{ code: string; expiresAt: number }> {
    return this.admission.createCode(operator);
  }

  @Access({ listener: 'admin', role: 'admin' })
  @Post('practice')
  practise(
    @ZodBody(practiceRequest) { identity }: PracticeRequest,
    @Operator() operator: OperatorCaller,
  ): Promise<PracticeResponse> {
    return this.practice.open(identity, operator);
  }
}
