import { Module } from '@nestjs/common';
import { LastAdminService } from './last-admin.service.js';
import { LoginThrottleService } from './login-throttle.service.js';
import { LoginsController } from './logins.controller.js';
import { LoginsRepository } from './logins.repository.js';
import { LoginsService } from './logins.service.js';
import { OperatorsController } from './operators.controller.js';
import { OperatorsRepository } from './operators.repository.js';
import { OperatorsService } from './operators.service.js';
import { PasskeyChallengeService } from './passkey-challenge.service.js';
import { PasskeyProofService } from './passkey-proof.service.js';
import { PasskeysController } from './passkeys.controller.js';
import { PasskeysRepository } from './passkeys.repository.js';
import { PasskeysService } from './passkeys.service.js';
import { PasswordProofService } from './password-proof.service.js';
import { PasswordService } from './password.service.js';
import { SetupService } from './setup.service.js';
import { UnknownOperatorRepository } from './unknown-operator.repository.js';

/** What it takes to verify a passkey. A sealed node has these too. */
export const PASSKEY_PROOF_PROVIDERS = [
  OperatorsRepository,
  PasskeyChallengeService,
  PasskeyProofService,
  PasskeysRepository,
];

/** Operator accounts, logins and passkeys. */
@Module({
  controllers: [LoginsController, OperatorsController, PasskeysController],
  providers: [
    ...PASSKEY_PROOF_PROVIDERS,
    LastAdminService,
    LoginThrottleService,
    LoginsRepository,
    LoginsService,
    OperatorsService,
    PasskeysService,
    PasswordProofService,
    PasswordService,
    SetupService,
    UnknownOperatorRepository,
  ],
  exports: [LoginsService, OperatorsRepository, PasskeyProofService, PasskeysRepository, SetupService],
})
export class AuthModule {}
