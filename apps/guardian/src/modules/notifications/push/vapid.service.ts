import { Injectable } from '@nestjs/common';
import { decodeBase64url, encodeBase64url, memoize } from '@wardkeep/crypto/internal';
import { z } from 'zod';
import { Clock } from '../../../platform/clock/clock.js';
import { NodeConfig } from '../../../platform/config/node-config.js';
import { Database } from '../../../platform/database/index.js';
import { Keystore } from '../../../platform/keystore/keystore.js';
import { SettingsRepository } from '../../../platform/settings/settings.repository.js';

const CONTEXT = 'settings/vapid/private-key';
const Stored = z.object({ publicKey: z.string(), sealed: z.string() });
/** Push services ask senders to keep a token for at least an hour. It is valid for twelve. */
const REUSE_MS = 6 * 3_600_000;
/** Owners choose the endpoints, so the number of push services must be bounded. */
const MAX_SERVICES = 64;

interface Token {
  readonly authorization: string;
  readonly signedAt: number;
}

/** This node's key for push services (RFC 8292). Created on first use and never rotated: subscriptions depend on it. */
@Injectable()
export class VapidService {
  readonly #slotOf = memoize((): { token?: Token } => ({}), MAX_SERVICES);

  constructor(
    private readonly database: Database,
    private readonly settings: SettingsRepository,
    private readonly keystore: Keystore,
    private readonly config: NodeConfig,
    private readonly clock: Clock,
  ) {}

  /** @returns The key in base64url. */
  async publicKey(): Promise<string> {
    return (await this.get()).publicKey;
  }

  /** The authorization header for a push request. */
  async headersFor(endpoint: string): Promise<Readonly<Record<string, string>>> {
    const { getVapidHeaders } = await import('web-push');
    const { publicKey, sealed } = await this.get();
    const { origin } = new URL(endpoint);
    const slot = this.#slotOf(origin);
    const now = this.clock.now();
    // A token from before the clock was set back may expire too far in the future.
    if (slot.token !== undefined && now >= slot.token.signedAt && now < slot.token.signedAt + REUSE_MS)
      return { authorization: slot.token.authorization };
    const secret = this.keystore.decryptAtRest('none', CONTEXT, decodeBase64url(sealed));
    const { publicUrl } = this.config.file;
    const subject = publicUrl.startsWith('https:') ? publicUrl : 'mailto:wardkeep@example.invalid';
    try {
      const privateKey = encodeBase64url(secret.reveal());
      const { Authorization } = getVapidHeaders(origin, subject, publicKey, privateKey, 'aes128gcm');
      slot.token = { authorization: Authorization, signedAt: now };
      return { authorization: Authorization };
    } finally {
      secret.wipe();
    }
  }

  private async get(): Promise<z.infer<typeof Stored>> {
    const stored = await this.settings.find('vapid');
    if (stored !== null) return Stored.parse(JSON.parse(stored));
    const { generateVAPIDKeys } = await import('web-push');
    const { publicKey, privateKey } = generateVAPIDKeys();
    const sealed = encodeBase64url(this.keystore.encryptAtRest('none', CONTEXT, decodeBase64url(privateKey)));
    // Another process may have been first.
    await this.database.write((tx) => this.settings.insert(tx, 'vapid', JSON.stringify({ publicKey, sealed })));
    return this.get();
  }
}
