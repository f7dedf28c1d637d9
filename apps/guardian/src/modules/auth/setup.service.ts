import { Inject, Injectable } from '@nestjs/common';
import type { Rng } from '@wardkeep/crypto/internal';
import { type SetupRequest, verifyCard } from '@wardkeep/protocol/internal';
import { AuditRepository } from '../../platform/audit/audit.repository.js';
import { Clock } from '../../platform/clock/clock.js';
import { RNG } from '../../platform/clock/rng.js';
import { NodeConfig } from '../../platform/config/node-config.js';
import { Database } from '../../platform/database/index.js';
import type { OperatorCaller } from '../../platform/http/index.js';
import { hashSetupCode, newSetupCode } from '../../platform/keystore/setup-code.js';
import { SettingsRepository } from '../../platform/settings/settings.repository.js';
import { authProblem } from './auth-problems.js';
import { isFreshNode } from './fresh-node.js';
import { OperatorsRepository } from './operators.repository.js';
import { PasswordService } from './password.service.js';

/** Creates a node's first account from the browser, authorized by a setup code from the console. */
@Injectable()
export class SetupService {
  constructor(
    private readonly database: Database,
    private readonly settings: SettingsRepository,
    private readonly operators: OperatorsRepository,
    private readonly passwords: PasswordService,
    private readonly audit: AuditRepository,
    private readonly config: NodeConfig,
    private readonly clock: Clock,
    @Inject(RNG) private readonly rng: Rng,
  ) {}

  async needsOperator(): Promise<boolean> {
    return !(await this.operators.hasAny());
  }

  isFresh(): Promise<boolean> {
    return isFreshNode(this.database);
  }

  /** @throws ProblemError `SETUP_REFUSED` if the code is wrong. */
  async requireCode(code: string): Promise<void> {
    if ((await this.settings.find('setup-code')) !== hashSetupCode(code)) throw wrongCode();
  }

  /** @returns The name on the node's card, which operators may have changed since `init`. */
  async nodeName(): Promise<string> {
    const card = await this.settings.find('guardian-card');
    return card === null ? this.config.file.name : verifyCard(card).body.name;
  }

  /**
   * Creates the first admin and consumes the setup code.
   *
   * @throws ProblemError `SETUP_DONE` if an account exists, `SETUP_REFUSED` if the code is wrong.
   */
  async setUp({ code, name, password }: SetupRequest): Promise<void> {
    if (await this.operators.hasAny()) throw done();
    await this.requireCode(code);
    const passwordHash = await this.passwords.hash(password);
    await this.database.write(async (tx) => {
      if (await this.operators.hasAny(tx)) throw done();
      if (!(await this.settings.remove(tx, 'setup-code', hashSetupCode(code)))) throw wrongCode();
      await this.operators.insert(tx, name, 'admin', passwordHash, this.clock.now());
      await this.audit.record(tx, { name, via: 'admin' }, 'operator.create', name);
    });
  }

  /**
   * Creates a setup code, which cannot be retrieved again, and invalidates earlier ones.
   *
   * @throws ProblemError `SETUP_DONE` if an account exists.
   */
  async createCode(by: OperatorCaller): Promise<string> {
    if (await this.operators.hasAny()) throw done();
    const code = newSetupCode(this.rng);
    await this.database.write(async (tx) => {
      await this.settings.save(tx, 'setup-code', hashSetupCode(code));
      await this.audit.record(tx, by, 'setup-code.create', '');
    });
    return code;
  }
}

const done = (): Error => authProblem('SETUP_DONE', 'node already has an operator: log in');
const wrongCode = (): Error =>
  authProblem('SETUP_REFUSED', 'setup code is wrong: create a new one at the console of the node');
