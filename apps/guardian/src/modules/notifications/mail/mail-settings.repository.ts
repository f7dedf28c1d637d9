import { Injectable } from '@nestjs/common';
import { decodeBase64url, encodeBase64url, utf8 } from '@wardkeep/crypto/internal';
import { MAIL_SECURITY } from '@wardkeep/operator';
import { z } from 'zod';
import type { Tx } from '../../../platform/database/index.js';
import { Keystore } from '../../../platform/keystore/keystore.js';
import { SettingsRepository } from '../../../platform/settings/settings.repository.js';

const CONTEXT = 'settings/mail/password';

const Stored = z.object({
  host: z.string(),
  port: z.int(),
  security: z.enum(MAIL_SECURITY),
  user: z.string(),
  from: z.string(),
  /** Encrypted at rest; null if the server needs none. */
  password: z.string().nullable(),
});

export type MailSettings = z.infer<typeof Stored>;

@Injectable()
export class MailSettingsRepository {
  readonly #listeners: (() => void)[] = [];

  constructor(
    private readonly settings: SettingsRepository,
    private readonly keystore: Keystore,
  ) {}

  /** @param listener - Called after this process has changed the settings. */
  onSaved(listener: () => void): void {
    this.#listeners.push(listener);
  }

  /** @returns Null if mail is off. */
  async find(tx?: Tx): Promise<MailSettings | null> {
    const stored = await this.settings.find('mail', tx);
    return stored === null ? null : Stored.parse(JSON.parse(stored));
  }

  /** Replaces the settings; null turns mail off. */
  async save(tx: Tx, settings: MailSettings | null): Promise<void> {
    for (const listener of this.#listeners) tx.afterCommit(listener);
    if (settings === null) await this.settings.remove(tx, 'mail');
    else await this.settings.save(tx, 'mail', JSON.stringify(settings));
  }

  seal(password: string): NonNullable<MailSettings['password']> {
    return encodeBase64url(this.keystore.encryptAtRest('none', CONTEXT, utf8(password)));
  }

  open(sealed: NonNullable<MailSettings['password']>): string {
    return this.keystore.decryptTextAtRest('none', CONTEXT, decodeBase64url(sealed));
  }
}
