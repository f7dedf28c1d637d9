import { Controller, Delete, Get, HttpCode, Post, Req, Res } from '@nestjs/common';
import {
  type LoginResponse,
  passkeyIdParam,
  type PasskeyLogin,
  passkeyLogin,
  type PasskeyLoginOptions,
  passkeyLoginOptions,
  type PasskeyRegistration,
  passkeyRegistration,
  type PasskeySetup,
  passkeySetup,
  type PasskeySetupOptions,
  passkeySetupOptions,
  type PasskeyView,
  type WebauthnOptions,
} from '@wardkeep/protocol/internal';
import type { Request, Response } from 'express';
import {
  Access,
  LoginCookieService,
  Operator,
  type OperatorCaller,
  RateLimit,
  refuseOnInternet,
  StepUp,
  ZodBody,
  ZodParam,
} from '../../platform/http/index.js';
import { LoginsService } from './logins.service.js';
import { siteOf } from './webauthn.js';
import { PasskeyProofService } from './passkey-proof.service.js';
import { PasskeysService } from './passkeys.service.js';

/** Passkey endpoints. WebAuthn ceremonies are accepted only from the node's own admin app. */
@Controller('admin/v1')
export class PasskeysController {
  constructor(
    private readonly passkeys: PasskeysService,
    private readonly proof: PasskeyProofService,
    private readonly logins: LoginsService,
    private readonly cookie: LoginCookieService,
  ) {}

  @Post('login/passkey/options')
  @HttpCode(200)
  @Access({ listener: 'admin', role: 'anyone' })
  @RateLimit('login')
  loginOptions(
    @ZodBody(passkeyLoginOptions) { name }: PasskeyLoginOptions,
    @Req() request: Request,
  ): Promise<WebauthnOptions> {
    return this.proof.options('login', name ?? null, request);
  }

  @Post('login/passkey')
  @HttpCode(200)
  @Access({ listener: 'admin', role: 'anyone' })
  @RateLimit('login')
  async logIn(
    @ZodBody(passkeyLogin) login: PasskeyLogin,
    @Req() request: Request,
    @Res({ passthrough: true }) response: Response,
  ): Promise<LoginResponse> {
    if (!login.cookie) refuseOnInternet(request);
    const operator = await this.proof.verify(login, { purpose: 'login' }, request);
    return this.logins.logIn(operator, { by: 'passkey', cookie: login.cookie }, response);
  }

  @Post('setup/passkey/options')
  @HttpCode(200)
  @Access({ listener: 'admin', role: 'anyone' })
  @RateLimit('login')
  setupOptions(
    @ZodBody(passkeySetupOptions) body: PasskeySetupOptions,
    @Req() request: Request,
  ): Promise<WebauthnOptions> {
    return this.passkeys.setupOptions(body, siteOf(request, this.cookie));
  }

  @Post('setup/passkey')
  @Access({ listener: 'admin', role: 'anyone' })
  @RateLimit('login')
  async setUp(
    @ZodBody(passkeySetup) body: PasskeySetup,
    @Req() request: Request,
    @Res({ passthrough: true }) response: Response,
  ): Promise<LoginResponse> {
    const operator = await this.passkeys.registerByCode(body, siteOf(request, this.cookie));
    return this.logins.logIn(operator, { by: 'passkey', cookie: true }, response);
  }

  @Post('step-up/options')
  @HttpCode(200)
  @Access({ listener: 'admin', role: 'viewer' })
  stepUpOptions(@Operator() { name }: OperatorCaller, @Req() request: Request): Promise<WebauthnOptions> {
    return this.proof.options('step-up', name, request);
  }

  @Get('passkeys')
  @Access({ listener: 'admin', role: 'viewer' })
  async list(@Operator() operator: OperatorCaller): Promise<{ passkeys: PasskeyView[] }> {
    return { passkeys: await this.passkeys.list(operator) };
  }

  @Post('passkeys/options')
  @HttpCode(200)
  @Access({ listener: 'admin', role: 'viewer' })
  @StepUp()
  registrationOptions(@Operator() operator: OperatorCaller, @Req() request: Request): Promise<WebauthnOptions> {
    return this.passkeys.registrationOptions(operator, siteOf(request, this.cookie));
  }

  @Post('passkeys')
  @Access({ listener: 'admin', role: 'viewer' })
  @StepUp()
  register(
    @Operator() operator: OperatorCaller,
    @ZodBody(passkeyRegistration) registration: PasskeyRegistration,
    @Req() request: Request,
  ): Promise<PasskeyView> {
    return this.passkeys.register(operator, registration, siteOf(request, this.cookie));
  }

  @Delete('passkeys/:id')
  @HttpCode(204)
  @Access({ listener: 'admin', role: 'viewer' })
  @StepUp()
  remove(@Operator() operator: OperatorCaller, @ZodParam('id', passkeyIdParam) id: string): Promise<void> {
    return this.passkeys.remove(operator, id);
  }
}
