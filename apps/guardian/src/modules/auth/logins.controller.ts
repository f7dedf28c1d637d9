import { Controller, Delete, Get, HttpCode, Post, Put, Req, Res } from '@nestjs/common';
import {
  type LoginResponse,
  loginIdParam,
  type LoginRequest,
  loginRequest,
  type LoginsResponse,
  type MeResponse,
  type OwnMailRequest,
  ownMailRequest,
  type OwnPasswordRequest,
  ownPasswordRequest,
  type SetupResponse,
  type SetupRequest,
  setupRequest,
  type StepUpResponse,
  type StepUpRequest,
  stepUpRequest,
} from '@wardkeep/protocol/internal';
import type { Request, Response } from 'express';
import {
  Access,
  LoginCookieService,
  Operator,
  type OperatorCaller,
  RateLimit,
  ZodBody,
  ZodParam,
} from '../../platform/http/index.js';
import { SOFTWARE_VERSION } from '../membership/software-version.js';
import { LOGIN_TTL_MS, LoginsService } from './logins.service.js';
import { OperatorsService } from './operators.service.js';
import { siteOf } from './webauthn.js';
import { PasskeysService } from './passkeys.service.js';
import { SetupService } from './setup.service.js';

/** Endpoints for first-time setup, login, step-up authentication and logout. */
@Controller('admin/v1')
export class LoginsController {
  constructor(
    private readonly operators: OperatorsService,
    private readonly logins: LoginsService,
    private readonly passkeys: PasskeysService,
    private readonly setup: SetupService,
    private readonly cookie: LoginCookieService,
  ) {}

  @Get('setup')
  @Access({ listener: 'admin', role: 'anyone' })
  async showSetup(): Promise<SetupResponse> {
    const needsOperator = await this.setup.needsOperator();
    const canRestore = await this.setup.isFresh();
    return { needsOperator, canRestore, nodeName: await this.setup.nodeName(), softwareVersion: SOFTWARE_VERSION };
  }

  @Post('setup')
  @Access({ listener: 'admin', role: 'anyone' })
  @RateLimit('login')
  async setUp(@ZodBody(setupRequest) request: SetupRequest): Promise<{ name: string; role: 'admin' }> {
    await this.setup.setUp(request);
    return { name: request.name, role: 'admin' };
  }

  @Post('setup/code')
  @Access({ listener: 'console' })
  async createSetupCode(@Operator() operator: OperatorCaller): Promise<{ code: string }> {
    return { code: await this.setup.createCode(operator) };
  }

  @Post('login')
  @HttpCode(200)
  @Access({ listener: 'admin', role: 'anyone' })
  @RateLimit('login')
  async logIn(
    @ZodBody(loginRequest) request: LoginRequest,
    @Req() http: Request,
    @Res({ passthrough: true }) response: Response,
  ): Promise<LoginResponse> {
    if (!request.cookie) return this.logins.logIn(request);
    this.cookie.assertSameOrigin(http);
    return this.cookie.set(response, await this.logins.logIn(request), LOGIN_TTL_MS);
  }

  @Post('logout')
  @HttpCode(204)
  @Access({ listener: 'admin', role: 'viewer' })
  async logOut(@Operator() operator: OperatorCaller, @Res({ passthrough: true }) response: Response): Promise<void> {
    if (operator.loginId !== undefined) await this.logins.revoke(operator, operator.loginId);
    if (operator.steppedUpUntil !== undefined) this.cookie.clear(response);
  }

  @Get('me')
  @Access({ listener: 'admin', role: 'viewer' })
  me(@Operator() operator: OperatorCaller): Promise<MeResponse> {
    return this.operators.describe(operator);
  }

  @Put('me/mail')
  @HttpCode(204)
  @Access({ listener: 'admin', role: 'viewer' })
  setMail(@Operator() operator: OperatorCaller, @ZodBody(ownMailRequest) { address }: OwnMailRequest): Promise<void> {
    return this.operators.setMail(operator, address);
  }

  @Put('me/password')
  @HttpCode(204)
  @Access({ listener: 'admin', role: 'viewer' })
  @RateLimit('login')
  setPassword(
    @Operator() operator: OperatorCaller,
    @ZodBody(ownPasswordRequest) request: OwnPasswordRequest,
  ): Promise<void> {
    return this.operators.changePassword(operator, request);
  }

  @Post('step-up')
  @HttpCode(200)
  @Access({ listener: 'admin', role: 'viewer' })
  @RateLimit('login')
  async stepUp(
    @Operator() operator: OperatorCaller,
    @ZodBody(stepUpRequest) request: StepUpRequest,
    @Req() http: Request,
  ): Promise<StepUpResponse> {
    if ('password' in request) return { until: await this.logins.stepUpByPassword(operator, request.password) };
    this.cookie.assertSameOrigin(http);
    const name = await this.passkeys.prove('step-up', request, siteOf(http));
    if (name !== operator.name) throw new Error('passkey belongs to a different operator than the challenge');
    return { until: await this.logins.stepUp(operator, 'passkey') };
  }

  @Get('logins')
  @Access({ listener: 'admin', role: 'viewer' })
  async listLogins(@Operator() operator: OperatorCaller): Promise<LoginsResponse> {
    const logins = (await this.logins.list(operator)).map((row) => ({
      loginId: row.id,
      operator: row.operator_name,
      createdAt: row.created_at,
      lastUsedAt: row.last_used_at,
      expiresAt: row.expires_at,
    }));
    return { logins };
  }

  @Delete('logins/:id')
  @HttpCode(204)
  @Access({ listener: 'admin', role: 'viewer' })
  revokeLogin(@Operator() operator: OperatorCaller, @ZodParam('id', loginIdParam) id: string): Promise<void> {
    return this.logins.revoke(operator, id);
  }
}
