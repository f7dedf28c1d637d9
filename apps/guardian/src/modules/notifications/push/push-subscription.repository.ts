import { Injectable } from '@nestjs/common';
import { encodeBase64url, sha256, utf8 } from '@wardkeep/crypto/internal';
import { kysely, type Reads, type Tx, upsert } from '../../../platform/database/index.js';
import { Keystore } from '../../../platform/keystore/keystore.js';

/** Allows for several devices that share an owner key. */
const MAX_PER_OWNER = 8;

export interface PushSubscription {
  readonly digest: string;
  /** URL at the push service. Anybody who knows it can wake the browser. */
  readonly endpoint: string;
}

const subscriptionsOf = (ownerKey: string) =>
  kysely.selectFrom('push_subscriptions').where('owner_key', '=', ownerKey).orderBy('created_at');

/** Owners' web push subscriptions. Endpoints are encrypted at rest, because they reveal an owner's devices. */
@Injectable()
export class PushSubscriptionRepository {
  constructor(private readonly keystore: Keystore) {}

  async list(reader: Reads, ownerKey: string): Promise<readonly PushSubscription[]> {
    const rows = await reader.all(subscriptionsOf(ownerKey).select(['digest', 'sealed']));
    return rows.map(({ digest, sealed }) => ({
      digest,
      endpoint: this.keystore.decryptTextAtRest('none', contextOf(ownerKey, digest), sealed),
    }));
  }

  /** A page of the owner keys that have a subscription. */
  async listOwners(reader: Reads, after: string, limit: number): Promise<string[]> {
    const query = kysely.selectFrom('push_subscriptions').select('owner_key').distinct().where('owner_key', '>', after);
    return (await reader.all(query.orderBy('owner_key').limit(limit))).map((row) => row.owner_key);
  }

  /** Stores a subscription, and deletes the owner's oldest ones beyond the limit. */
  async save(tx: Tx, ownerKey: string, endpoint: string, now: number): Promise<void> {
    const digest = encodeBase64url(sha256(utf8(endpoint)));
    const sealed = this.keystore.encryptAtRest('none', contextOf(ownerKey, digest), utf8(endpoint));
    await tx.run(upsert('push_subscriptions', { owner_key: ownerKey, digest, sealed, created_at: now }));
    const digests = (await tx.all(subscriptionsOf(ownerKey).select('digest'))).map((row) => row.digest);
    const old = digests.slice(0, -MAX_PER_OWNER);
    if (old.length === 0) return;
    await tx.run(kysely.deleteFrom('push_subscriptions').where('owner_key', '=', ownerKey).where('digest', 'in', old));
  }

  /** Deletes an endpoint that no longer exists, for all owners. */
  async remove(tx: Tx, digest: string): Promise<void> {
    await tx.run(kysely.deleteFrom('push_subscriptions').where('digest', '=', digest));
  }

  async dropAll(tx: Tx): Promise<void> {
    await tx.run(kysely.deleteFrom('push_subscriptions'));
  }
}

const contextOf = (ownerKey: string, digest: string): string => `push_subscriptions/sealed/${ownerKey}/${digest}`;
