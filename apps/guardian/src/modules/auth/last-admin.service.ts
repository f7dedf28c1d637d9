import { Injectable } from '@nestjs/common';
import type { Tx } from '../../platform/database/index.js';
import type { OperatorCaller } from '../../platform/http/index.js';
import { authProblem } from './auth-problems.js';
import { NO_PASSWORD, OperatorsRepository } from './operators.repository.js';
import { PasskeysRepository } from './passkeys.repository.js';

/** Keeps operators from locking all admins out. The console is exempt, because it can also let them back in. */
@Injectable()
export class LastAdminService {
  constructor(
    private readonly operators: OperatorsRepository,
    private readonly passkeys: PasskeysRepository,
  ) {}

  /** @throws ProblemError `LAST_ADMIN` if the change removes the last admin who can log in on the caller's listener. */
  async protect<T>(tx: Tx, by: OperatorCaller, change: () => Promise<T>): Promise<T> {
    const isProtected = by.via !== 'console' && (await this.#hasAdmin(tx, by));
    const result = await change();
    if (isProtected && !(await this.#hasAdmin(tx, by)))
      throw authProblem('LAST_ADMIN', 'no admin could log in afterwards: add another admin or passkey first');
    return result;
  }

  async #hasAdmin(tx: Tx, { isInternet = false }: OperatorCaller): Promise<boolean> {
    const admins = (await this.operators.listEnabled(tx)).filter(({ role }) => role === 'admin');
    if (!isInternet && admins.some(({ password_hash }) => password_hash !== NO_PASSWORD)) return true;
    for (const { id, operator_name } of await this.passkeys.listIds(tx)) {
      if (admins.some(({ name }) => name === operator_name) && !(await this.passkeys.isByPassword(id, tx))) return true;
    }
    return false;
  }
}
