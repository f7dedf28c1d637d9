import { Body, Controller, Param, Req, Res } from '@nestjs/common';
import {
  ADMIN_API,
  type LoginResponse,
  type PasskeyLogin,
  type PasskeyLoginOptions,
  type PasskeyRegistration,
  type PasskeySetup,
  type PasskeySetupOptions,
  type PasskeyView,
  type WebauthnOptions,
} from '@wardkeep/operator';
import type { Request, Response } from 'express';
import {
  LoginCookieService,
  Operator,
  type OperatorCaller,
  refuseOnInternet,
  Route,
} from '../../platform/http/index.js';
import { LoginsService } from './logins.service.js';
import { siteOf } from './webauthn.js';
import { PasskeyProofService } from './passkey-proof.service.js';
import { PasskeysService } from './passkeys.service.js';

/** Passkey endpoints. WebAuthn ceremonies are accepted only from the node's own admin app. */
@Controller()
export class PasskeysController {
  constructor(
    private readonly passkeys: PasskeysService,
    private readonly proof: PasskeyProofService,
    private readonly logins: LoginsService,
    private readonly cookie: LoginCookieService,
  ) {}

  @Route(ADMIN_API.passkeyLoginOptions)
  loginOptions(@Body() { name }: PasskeyLoginOptions, @Req() request: Request): Promise<WebauthnOptions> {
    return this.proof.options('login', name ?? null, request);
  }

  @Route(ADMIN_API.logInByPasskey)
  async logIn(
    @Body() login: PasskeyLogin,
    @Req() request: Request,
    @Res({ passthrough: true }) response: Response,
  ): Promise<LoginResponse> {
    if (!login.cookie) refuseOnInternet(request);
    const operator = await this.proof.verify(login, { purpose: 'login' }, request);
    return this.logins.logIn(operator, { by: 'passkey', cookie: login.cookie }, response);
  }

  @Route(ADMIN_API.passkeySetupOptions)
  setupOptions(@Body() body: PasskeySetupOptions, @Req() request: Request): Promise<WebauthnOptions> {
    return this.passkeys.setupOptions(body, siteOf(request, this.cookie));
  }

  @Route(ADMIN_API.setUpPasskey)
  async setUp(
    @Body() body: PasskeySetup,
    @Req() request: Request,
    @Res({ passthrough: true }) response: Response,
  ): Promise<LoginResponse> {
    const operator = await this.passkeys.registerByCode(body, siteOf(request, this.cookie));
    return this.logins.logIn(operator, { by: 'passkey', cookie: true }, response);
  }

  @Route(ADMIN_API.stepUpOptions)
  stepUpOptions(@Operator() { name }: OperatorCaller, @Req() request: Request): Promise<WebauthnOptions> {
    return this.proof.options('step-up', name, request);
  }

  @Route(ADMIN_API.passkeys)
  async list(@Operator() operator: OperatorCaller): Promise<{ passkeys: PasskeyView[] }> {
    return { passkeys: await this.passkeys.list(operator) };
  }

  @Route(ADMIN_API.passkeyOptions)
  registrationOptions(@Operator() operator: OperatorCaller, @Req() request: Request): Promise<WebauthnOptions> {
    return this.passkeys.registrationOptions(operator, siteOf(request, this.cookie));
  }

  @Route(ADMIN_API.addPasskey)
  register(
    @Operator() operator: OperatorCaller,
    @Body() registration: PasskeyRegistration,
    @Req() request: Request,
  ): Promise<PasskeyView> {
    return this.passkeys.register(operator, registration, siteOf(request, this.cookie));
  }

  @Route(ADMIN_API.removePasskey)
  remove(@Operator() operator: OperatorCaller, @Param('id') id: string): Promise<void> {
    return this.passkeys.remove(operator, id);
  }
}
