import { Module } from '@nestjs/common';
import { LoginsController } from './logins.controller.js';
import { LoginsRepository } from './logins.repository.js';
import { LoginsService } from './logins.service.js';
import { OperatorsController } from './operators.controller.js';
import { OperatorsRepository } from './operators.repository.js';
import { OperatorsService } from './operators.service.js';
import { PasskeysController } from './passkeys.controller.js';
import { PasskeysRepository } from './passkeys.repository.js';
import { PasskeysService } from './passkeys.service.js';
import { PasswordService } from './password.service.js';
import { SetupService } from './setup.service.js';
import { UnknownOperatorRepository } from './unknown-operator.repository.js';

/** Operator accounts, logins and passkeys. */
@Module({
  controllers: [LoginsController, OperatorsController, PasskeysController],
  providers: [
    LoginsRepository,
    LoginsService,
    OperatorsRepository,
    OperatorsService,
    PasskeysRepository,
    PasskeysService,
    PasswordService,
    SetupService,
    UnknownOperatorRepository,
  ],
  exports: [LoginsService, OperatorsRepository, SetupService],
})
export class AuthModule {}
