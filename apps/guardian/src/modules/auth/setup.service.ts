import { Inject, Injectable, type OnModuleInit } from '@nestjs/common';
import type { Rng } from '@wardkeep/crypto/internal';
import type { PasskeySetupOptions, SetupCodeQuery, SetupRequest } from '@wardkeep/operator';
import { type OperatorRole, verifyCard } from '@wardkeep/protocol/internal';
import { AuditRepository } from '../../platform/audit/audit.repository.js';
import { Clock } from '../../platform/clock/clock.js';
import { RNG } from '../../platform/clock/rng.js';
import { NodeConfig } from '../../platform/config/node-config.js';
import { Database, type Reads, type Tx } from '../../platform/database/index.js';
import type { OperatorCaller } from '../../platform/http/index.js';
import {
  dateSetupCode,
  findSetupCode,
  hashSetupCode,
  newSetupCode,
  saveSetupCode,
  SETUP_CODE_TTL_MS,
  setupCodeSetting,
  type StoredSetupCode,
} from '../../platform/keystore/setup-code.js';
import { LOG, type Log } from '../../platform/logging/logger.js';
import { SettingsRepository } from '../../platform/settings/settings.repository.js';
import { authProblem } from './auth-problems.js';
import { isFreshNode } from './fresh-node.js';
import { NO_PASSWORD, type OperatorRow, OperatorsRepository } from './operators.repository.js';
import { PasskeysRepository } from './passkeys.repository.js';
import { PasswordService } from './password.service.js';
import { findReview } from './restore-review.js';

export type NewSetupCode = { readonly code: string; readonly expiresAt: number; readonly url?: string };

/** One-time setup codes. They carry the console's authority to a browser, to create the first admin or add a passkey. */
@Injectable()
export class SetupService implements OnModuleInit {
  readonly #replacedListeners: (() => void)[] = [];

  constructor(
    private readonly database: Database,
    private readonly settings: SettingsRepository,
    private readonly operators: OperatorsRepository,
    private readonly passkeys: PasskeysRepository,
    private readonly passwords: PasswordService,
    private readonly audit: AuditRepository,
    private readonly config: NodeConfig,
    private readonly clock: Clock,
    @Inject(RNG) private readonly rng: Rng,
    @Inject(LOG) private readonly log: Log,
  ) {}

  async onModuleInit(): Promise<void> {
    if (!(await this.isFresh())) return;
    // A node with a full disk must still start.
    await dateSetupCode(this.database, this.clock.now()).catch((error: unknown) => {
      this.log.warn({ err: error }, 'cannot keep the stored setup code: create a new one');
    });
  }

  async needsOperator(reader: Reads = this.database): Promise<boolean> {
    return !(await this.operators.hasAny(reader)) || this.awaitsAdminAfterRestore(reader);
  }

  /** Whether a restore has disabled the admins. A setup code then creates one, as on a new node. */
  async awaitsAdminAfterRestore(reader: Reads = this.database): Promise<boolean> {
    if ((await findReview(this.settings, reader)) === null) return false;
    return !(await this.operators.listEnabled(reader)).some(({ role }) => role === 'admin');
  }

  /** Calls `listener` after the code that names no operator has been replaced. */
  onReplaced(listener: () => void): void {
    this.#replacedListeners.push(listener);
  }

  isFresh(): Promise<boolean> {
    return isFreshNode(this.database);
  }

  /** @throws ProblemError `SETUP_REFUSED` if the code is wrong. */
  async requireCode(code: string): Promise<void> {
    await this.#scopeOf(code, this.database);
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
    if (!(await this.needsOperator())) throw done();
    await this.requireCode(code);
    const passwordHash = await this.passwords.hash(password);
    await this.database.write(async (tx) => {
      if (!(await this.needsOperator(tx))) throw done();
      const scope = await this.#scopeOf(code, tx);
      if (typeof scope !== 'string') throw authProblem('SETUP_REFUSED', "this code only adds one operator's passkey");
      await this.settings.remove(tx, setupCodeSetting(scope));
      await this.#createAdmin(tx, name, passwordHash);
    });
  }

  /**
   * Creates a setup code, which cannot be retrieved again, and invalidates the previous one for the same operator.
   *
   * @throws ProblemError `OPERATOR_NOT_FOUND`, `OPERATOR_EXISTS` if the account has another role.
   */
  async createCode(by: OperatorCaller, { operator, role }: SetupCodeQuery = {}): Promise<NewSetupCode> {
    const code = newSetupCode(this.rng);
    const now = this.clock.now();
    await this.database.write(async (tx) => {
      if (operator !== undefined) await this.#ensureAccount(tx, by, operator, role);
      const unnamed = (await this.operators.hasAny(tx)) ? 'any-operator' : 'first-operator';
      await saveSetupCode(tx, code, now, operator === undefined ? unnamed : { operator });
      await this.audit.record(tx, by, 'setup-code.create', operator ?? '');
    });
    if (operator === undefined) for (const listener of this.#replacedListeners) listener();
    const url = this.config.file.internetAdmin?.url ?? this.config.file.adminUrl;
    return { code, expiresAt: now + SETUP_CODE_TTL_MS, ...(url === undefined ? {} : { url }) };
  }

  /**
   * @returns The name of the account that gets a passkey with this code. It may be new only if the node has no admin.
   * @throws ProblemError `SETUP_REFUSED`, `SETUP_NAME_REFUSED`.
   */
  async accountFor({ code, name }: PasskeySetupOptions, reader: Reads = this.database): Promise<string> {
    const scope = await this.#scopeOf(code, reader);
    if (typeof scope !== 'string') {
      if ((name ?? scope.operator) === scope.operator) return scope.operator;
      throw authProblem('SETUP_NAME_REFUSED', `this code is for ${scope.operator}`);
    }
    const enabled = await this.operators.listEnabled(reader);
    const admins = enabled.filter(({ role }) => role === 'admin');
    const wanted = name ?? (admins.length === 1 ? admins[0]?.name : undefined);
    if (wanted !== undefined) {
      const account = await this.operators.find(wanted, reader);
      if (account === null ? admins.length === 0 : account.disabled_at === null) return wanted;
      if (await this.awaitsAdminAfterRestore(reader)) return wanted;
    }
    const names = enabled.map((each) => each.name).join(', ');
    throw authProblem('SETUP_NAME_REFUSED', admins.length === 0 ? 'choose a new name' : `name one of: ${names}`);
  }

  /** Uses up a code, and returns its account, which it creates if needed. @throws ProblemError as {@link accountFor}. */
  async redeem(tx: Tx, code: string, name: string): Promise<OperatorRow> {
    await this.accountFor({ code, name }, tx);
    await this.settings.remove(tx, setupCodeSetting(await this.#scopeOf(code, tx)));
    const by = { name, via: 'admin' } as const;
    await this.audit.record(tx, by, 'setup-code.use', name);
    if ((await this.operators.find(name, tx))?.disabled_at !== null) await this.#createAdmin(tx, name, NO_PASSWORD);
    return this.#ensureAccount(tx, by, name, undefined);
  }

  /** A restored account of this name loses its password and passkeys, since nobody can see whether they are genuine. */
  async #createAdmin(tx: Tx, name: string, passwordHash: string): Promise<void> {
    const isNew = await this.operators.insert(tx, name, 'admin', passwordHash, this.clock.now());
    if (!isNew) {
      if ((await this.operators.find(name, tx))?.disabled_at === null)
        throw authProblem('OPERATOR_EXISTS', 'an operator with this name already exists: choose another name');
      await this.operators.reset(tx, name, 'admin', passwordHash);
      await this.passkeys.removeAll(tx, name);
    }
    await this.audit.record(tx, { name, via: 'admin' }, isNew ? 'operator.create' : 'operator.reset', name);
  }

  async #ensureAccount(
    tx: Tx,
    by: Pick<OperatorCaller, 'name' | 'via'>,
    name: string,
    role: OperatorRole | undefined,
  ): Promise<OperatorRow> {
    if (role !== undefined && (await this.operators.insert(tx, name, role, NO_PASSWORD, this.clock.now())))
      await this.audit.record(tx, by, 'operator.create', name);
    const account = await this.operators.find(name, tx);
    if (account === null) throw authProblem('OPERATOR_NOT_FOUND', 'no such operator: give a role to create one');
    if (account.disabled_at !== null)
      throw authProblem('OPERATOR_NOT_FOUND', 'this operator is disabled: reset it first');
    if ((role ?? account.role) !== account.role)
      throw authProblem('OPERATOR_EXISTS', `this operator already exists as ${account.role}: leave the role out`);
    return account;
  }

  async #scopeOf(code: string, reader: Reads): Promise<StoredSetupCode['scope']> {
    const hash = hashSetupCode(code);
    const named = (await this.operators.listEnabled(reader)).map(({ name }) => ({ operator: name }));
    for (const scope of ['any-operator' as const, ...named]) {
      const stored = await findSetupCode(this.settings, scope, reader);
      if (stored?.hash !== hash || stored.expiresAt <= this.clock.now()) continue;
      if (stored.scope !== 'first-operator' || !(await this.operators.hasAny(reader))) return stored.scope;
    }
    throw wrongCode();
  }
}

const done = (): Error => authProblem('SETUP_DONE', 'node already has an operator: log in');
const wrongCode = (): Error =>
  authProblem('SETUP_REFUSED', 'setup code is wrong, used or expired: create a new one at the console of the node');
