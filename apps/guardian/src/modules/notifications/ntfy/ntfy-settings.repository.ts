import { Injectable } from '@nestjs/common';
import { decodeBase64url, encodeBase64url, utf8 } from '@wardkeep/crypto/internal';
import { operatorLanguage } from '@wardkeep/operator';
import { z } from 'zod';
import type { Reads, Tx } from '../../../platform/database/index.js';
import { Keystore } from '../../../platform/keystore/keystore.js';
import { SettingsRepository } from '../../../platform/settings/settings.repository.js';

const CONTEXT = 'settings/ntfy/topic';
const Stored = z.object({ language: operatorLanguage, sealed: z.string() });
/** The token is empty if the server needs none. */
const Topic = z.object({ url: z.string(), token: z.string() });

export type NtfySettings = z.infer<typeof Stored>;
type NtfyTopic = z.infer<typeof Topic>;

/** Stores the operators' ntfy topic. Its URL is encrypted at rest too, because on a public server it is the only credential. */
@Injectable()
export class NtfySettingsRepository {
  readonly #listeners: (() => void)[] = [];

  constructor(
    private readonly settings: SettingsRepository,
    private readonly keystore: Keystore,
  ) {}

  /** @param listener - Called after this process has changed the settings. */
  onSaved(listener: () => void): void {
    this.#listeners.push(listener);
  }

  /** Needs no key. Null if ntfy is off. */
  async find(reader?: Reads): Promise<NtfySettings | null> {
    const stored = await this.settings.find('ntfy', reader);
    return stored === null ? null : Stored.parse(JSON.parse(stored));
  }

  /** Replaces the settings; null turns ntfy off. */
  async save(tx: Tx, settings: NtfySettings | null): Promise<void> {
    for (const listener of this.#listeners) tx.afterCommit(listener);
    if (settings === null) await this.settings.remove(tx, 'ntfy');
    else await this.settings.save(tx, 'ntfy', JSON.stringify(settings));
  }

  seal(topic: NtfyTopic): string {
    return encodeBase64url(this.keystore.encryptAtRest('none', CONTEXT, utf8(JSON.stringify(topic))));
  }

  open(sealed: string): string {
    return this.keystore.decryptTextAtRest('none', CONTEXT, decodeBase64url(sealed));
  }

  topicOf({ sealed }: NtfySettings): NtfyTopic {
    return Topic.parse(JSON.parse(this.open(sealed)));
  }
}
