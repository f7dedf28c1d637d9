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
  type SetupCodeQuery,
  setupCodeQuery,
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
  callerOf,
  isFromInternet,
  LoginCookieService,
  Operator,
  type OperatorCaller,
  RateLimit,
  refuseOnInternet,
  StepUp,
  ZodBody,
  ZodParam,
  ZodQuery,
} from '../../platform/http/index.js';
import { SOFTWARE_VERSION } from '../membership/software-version.js';
import { LoginsService } from './logins.service.js';
import { OperatorsService } from './operators.service.js';
import { PasskeyProofService } from './passkey-proof.service.js';
import { PasswordProofService } from './password-proof.service.js';
import { type NewSetupCode, SetupService } from './setup.service.js';

/** Endpoints for first-time setup, login, step-up authentication and logout. */
@Controller('admin/v1')
export class LoginsController {
  constructor(
    private readonly operators: OperatorsService,
    private readonly logins: LoginsService,
    private readonly passkeys: PasskeyProofService,
    private readonly passwords: PasswordProofService,
    private readonly setup: SetupService,
    private readonly cookie: LoginCookieService,
  ) {}

  @Get('setup')
  @Access({ listener: 'admin', role: 'anyone' })
  async showSetup(@Req() http: Request): Promise<SetupResponse> {
    const needsOperator = await this.setup.needsOperator();
    const canRestore = await this.setup.isFresh();
    return {
      needsOperator,
      canRestore,
      nodeName: await this.setup.nodeName(),
      softwareVersion: SOFTWARE_VERSION,
      ...(isFromInternet(http) ? { passkeyOnly: true } : {}),
    };
  }

  @Post('setup')
  @Access({ listener: 'admin', role: 'anyone' })
  @RateLimit('login')
  async setUp(
    @ZodBody(setupRequest) request: SetupRequest,
    @Req() http: Request,
  ): Promise<{ name: string; role: 'admin' }> {
    refuseOnInternet(http);
    await this.setup.setUp(request);
    return { name: request.name, role: 'admin' };
  }

  @Post('setup/code')
  @Access({ listener: 'console' })
  createSetupCode(
    @Operator() operator: OperatorCaller,
    @ZodQuery(setupCodeQuery) query: SetupCodeQuery,
  ): Promise<NewSetupCode> {
    return this.setup.createCode(operator, query);
  }

  @Post('login')
  @HttpCode(200)
  @Access({ listener: 'admin', role: 'anyone' })
  @RateLimit('login')
  async logIn(
    @ZodBody(loginRequest) { name, password, cookie }: LoginRequest,
    @Req() http: Request,
    @Res({ passthrough: true }) response: Response,
  ): Promise<LoginResponse> {
    refuseOnInternet(http);
    if (cookie) this.cookie.assertSameOrigin(http);
    const operator = await this.passwords.verify(name, password, this.logins.clientOf(http));
    return this.logins.logIn(operator, { by: 'password', cookie }, response);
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
  @StepUp()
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
    @Req() http: Request,
  ): Promise<void> {
    refuseOnInternet(http);
    return this.operators.changePassword(operator, request, callerOf(http));
  }

  /** Outside the `login` rate limit, which strangers at the same address can use up. */
  @Post('step-up')
  @HttpCode(200)
  @Access({ listener: 'admin', role: 'viewer' })
  async stepUp(
    @Operator() operator: OperatorCaller,
    @ZodBody(stepUpRequest) request: StepUpRequest,
    @Req() http: Request,
  ): Promise<StepUpResponse> {
    if ('password' in request) {
      refuseOnInternet(http);
      await this.passwords.verifyAgain(operator, request.password, callerOf(http));
      return { until: await this.logins.stepUp(operator, 'password') };
    }
    await this.passkeys.verify(request, { purpose: 'step-up', name: operator.name }, http);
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
  @StepUp()
  revokeLogin(@Operator() operator: OperatorCaller, @ZodParam('id', loginIdParam) id: string): Promise<void> {
    return this.logins.revoke(operator, id);
  }
}
