import { Injectable } from '@nestjs/common';
import { operatorLanguage, type OperatorLanguage } from '@wardkeep/operator';
import { z } from 'zod';
import { Database, type Reads } from '../../platform/database/index.js';
import { SettingsRepository } from '../../platform/settings/settings.repository.js';
import { OperatorsRepository } from '../auth/operators.repository.js';

const Stored = z.array(z.tuple([z.string(), operatorLanguage]));

interface OperatorRecipient {
  readonly address: string;
  readonly language: OperatorLanguage;
}

/** The language in which each operator last used the admin app. It needs no key. */
@Injectable()
export class OperatorLanguageRepository {
  constructor(
    private readonly database: Database,
    private readonly settings: SettingsRepository,
    private readonly operators: OperatorsRepository,
  ) {}

  async get(operator: string): Promise<OperatorLanguage> {
    return new Map(await this.#list(this.database)).get(operator) ?? 'en';
  }

  async save(operator: string, language: OperatorLanguage): Promise<void> {
    if ((await this.get(operator)) === language) return;
    await this.database.write(async (tx) => {
      const languages = new Map(await this.#list(tx)).set(operator, language);
      await this.settings.save(tx, 'operator-languages', JSON.stringify([...languages]));
    });
  }

  /** The distinct addresses of operators who may vote. The default language is English. */
  async listRecipients(reader: Reads = this.database): Promise<OperatorRecipient[]> {
    const chosen = new Map<string | null, OperatorLanguage>();
    for (const [name, language] of await this.#list(reader)) {
      const operator = await this.operators.find(name, reader);
      if (operator?.disabled_at === null && operator.role !== 'viewer') chosen.set(operator.mail, language);
    }
    const addresses = await this.operators.listVotersMail(reader);
    return addresses.map((address) => ({ address, language: chosen.get(address) ?? 'en' }));
  }

  async #list(reader: Reads): Promise<z.infer<typeof Stored>> {
    return Stored.parse(JSON.parse((await this.settings.find('operator-languages', reader)) ?? '[]'));
  }
}
