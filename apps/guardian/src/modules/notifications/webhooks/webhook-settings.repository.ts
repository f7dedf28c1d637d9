import { Injectable } from '@nestjs/common';
import { decodeBase64url, encodeBase64url, utf8 } from '@wardkeep/crypto/internal';
import { z } from 'zod';
import type { Reads, Tx } from '../../../platform/database/index.js';
import { Keystore } from '../../../platform/keystore/keystore.js';
import { SettingsRepository } from '../../../platform/settings/settings.repository.js';

const CONTEXT = 'settings/webhook/secret';
const Stored = z.object({ url: z.string(), sealed: z.string(), disabledAt: z.number().optional() });

export interface WebhookSettings {
  readonly url: string;
  /** `whsec_` and base64. */
  readonly secret: string;
  /** When the endpoint responded with 410, in Unix milliseconds; absent while it is enabled. */
  readonly disabledAt?: number | undefined;
}

/** Stores the webhook's settings, with the secret encrypted at rest. */
@Injectable()
export class WebhookSettingsRepository {
  readonly #listeners: (() => void)[] = [];

  constructor(
    private readonly settings: SettingsRepository,
    private readonly keystore: Keystore,
  ) {}

  /** @param listener - Called after this process has changed the settings. */
  onSaved(listener: () => void): void {
    this.#listeners.push(listener);
  }

  /** @returns Null if no webhook is set. */
  async find(reader?: Reads): Promise<WebhookSettings | null> {
    const stored = await this.#findStored(reader);
    if (stored === null) return null;
    const { sealed, ...rest } = stored;
    return { ...rest, secret: this.open(sealed) };
  }

  /** Needs no key. Null if no webhook is set. */
  async findEncryptedSecret(reader?: Reads): Promise<string | null> {
    return (await this.#findStored(reader))?.sealed ?? null;
  }

  /** Needs no key. */
  async isEnabled(): Promise<boolean> {
    const stored = await this.#findStored();
    return stored !== null && stored.disabledAt === undefined;
  }

  open(sealed: string): string {
    return this.keystore.decryptTextAtRest('none', CONTEXT, decodeBase64url(sealed));
  }

  /** Replaces the settings; null turns the webhook off. */
  async save(tx: Tx, settings: WebhookSettings | null): Promise<void> {
    for (const listener of this.#listeners) tx.afterCommit(listener);
    if (settings === null) {
      await this.settings.remove(tx, 'webhook');
      return;
    }
    const { secret, ...rest } = settings;
    const sealed = encodeBase64url(this.keystore.encryptAtRest('none', CONTEXT, utf8(secret)));
    await this.settings.save(tx, 'webhook', JSON.stringify({ ...rest, sealed }));
  }

  async #findStored(reader?: Reads): Promise<z.infer<typeof Stored> | null> {
    const stored = await this.settings.find('webhook', reader);
    return stored === null ? null : Stored.parse(JSON.parse(stored));
  }
}
