import { Body, Controller, Param, Query, Req, Res } from '@nestjs/common';
import {
  ADMIN_API,
  type LoginRequest,
  type LoginResponse,
  type LoginsResponse,
  type MeResponse,
  type OwnMailRequest,
  type OwnPasswordRequest,
  type SetupCodeQuery,
  type SetupRequest,
  type SetupResponse,
  type StepUpRequest,
  type StepUpResponse,
} from '@wardkeep/operator';
import type { Request, Response } from 'express';
import {
  callerOf,
  isFromInternet,
  LoginCookieService,
  Operator,
  type OperatorCaller,
  refuseOnInternet,
  Route,
} from '../../platform/http/index.js';
import { SOFTWARE_VERSION } from '../membership/software-version.js';
import { PeerAuthService } from '../peers/peer-auth.service.js';
import { LoginsService } from './logins.service.js';
import { OperatorsService } from './operators.service.js';
import { PasskeyProofService } from './passkey-proof.service.js';
import { PasswordProofService } from './password-proof.service.js';
import { type NewSetupCode, SetupService } from './setup.service.js';

/** Endpoints for first-time setup, login, step-up authentication and logout. */
@Controller()
export class LoginsController {
  constructor(
    private readonly operators: OperatorsService,
    private readonly logins: LoginsService,
    private readonly passkeys: PasskeyProofService,
    private readonly passwords: PasswordProofService,
    private readonly setup: SetupService,
    private readonly cookie: LoginCookieService,
    private readonly peers: PeerAuthService,
  ) {}

  @Route(ADMIN_API.setup)
  async showSetup(@Req() http: Request): Promise<SetupResponse> {
    const needsOperator = await this.setup.needsOperator();
    const canRestore = await this.setup.isFresh();
    return {
      needsOperator,
      canRestore,
      ...((await this.setup.awaitsAdminAfterRestore()) ? { isRestored: true } : {}),
      ...(canRestore && this.peers.wasCalled ? { isCalledAsGuardian: true } : {}),
      nodeName: await this.setup.nodeName(),
      softwareVersion: SOFTWARE_VERSION,
      ...(isFromInternet(http) ? { passkeyOnly: true } : {}),
    };
  }

  @Route(ADMIN_API.setUp)
  async setUp(@Body() request: SetupRequest, @Req() http: Request): Promise<{ name: string; role: 'admin' }> {
    refuseOnInternet(http);
    await this.setup.setUp(request);
    return { name: request.name, role: 'admin' };
  }

  @Route(ADMIN_API.createSetupCode)
  createSetupCode(@Operator() operator: OperatorCaller, @Query() query: SetupCodeQuery): Promise<NewSetupCode> {
    return this.setup.createCode(operator, query);
  }

  @Route(ADMIN_API.logIn)
  async logIn(
    @Body() { name, password, cookie }: LoginRequest,
    @Req() http: Request,
    @Res({ passthrough: true }) response: Response,
  ): Promise<LoginResponse> {
    refuseOnInternet(http);
    if (cookie) this.cookie.assertSameOrigin(http);
    const operator = await this.passwords.verify(name, password, this.logins.clientOf(http));
    return this.logins.logIn(operator, { by: 'password', cookie }, response);
  }

  @Route(ADMIN_API.logOut)
  async logOut(@Operator() operator: OperatorCaller, @Res({ passthrough: true }) response: Response): Promise<void> {
    if (operator.loginId !== undefined) await this.logins.revoke(operator, operator.loginId);
    if (operator.steppedUpUntil !== undefined) this.cookie.clear(response);
  }

  @Route(ADMIN_API.me)
  me(@Operator() operator: OperatorCaller): Promise<MeResponse> {
    return this.operators.describe(operator);
  }

  @Route(ADMIN_API.setOwnMail)
  setMail(@Operator() operator: OperatorCaller, @Body() { address }: OwnMailRequest): Promise<void> {
    return this.operators.setMail(operator, address);
  }

  @Route(ADMIN_API.setOwnPassword)
  setPassword(
    @Operator() operator: OperatorCaller,
    @Body() request: OwnPasswordRequest,
    @Req() http: Request,
  ): Promise<void> {
    refuseOnInternet(http);
    return this.operators.changePassword(operator, request, callerOf(http));
  }

  @Route(ADMIN_API.stepUp)
  async stepUp(
    @Operator() operator: OperatorCaller,
    @Body() request: StepUpRequest,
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

  @Route(ADMIN_API.logins)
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

  @Route(ADMIN_API.revokeLogin)
  revokeLogin(@Operator() operator: OperatorCaller, @Param('id') id: string): Promise<void> {
    return this.logins.revoke(operator, id);
  }
}
