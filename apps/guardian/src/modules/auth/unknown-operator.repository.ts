import { Injectable } from '@nestjs/common';
import { countRows, insertIfAbsent, kysely, selectRows } from '../../platform/database/index.js';
import type { Reads, Row, Tx } from '../../platform/database/index.js';
import { Keystore } from '../../platform/keystore/keystore.js';

export const MAX_UNKNOWN = 10_000;

/**
 * Counts failed logins under keys that strangers choose: a name with an unknown address, and a name without an account.
 * If those names never locked, an attacker could tell which accounts exist.
 */
@Injectable()
export class UnknownOperatorRepository {
  constructor(private readonly keystore: Keystore) {}

  find(reader: Reads, name: string): Promise<Row<'unknown_operators'> | null> {
    return reader.first(selectRows('unknown_operators').where('name_tag', '=', this.tagOf(name)));
  }

  /** Counts a password attempt, unless another was counted since `failures` was read. */
  async countAttempt(tx: Tx, name: string, failures: number, lockedUntil: number): Promise<boolean> {
    const tag = this.tagOf(name);
    const counted = { failures: failures + 1, locked_until: lockedUntil };
    if (failures > 0) {
      const query = kysely.updateTable('unknown_operators').set(counted).where('name_tag', '=', tag);
      return (await tx.run(query.where('failures', '=', failures))) === 1;
    }
    await this.evict(tx);
    return (await tx.run(insertIfAbsent('unknown_operators', { name_tag: tag, ...counted }))) === 1;
  }

  async remove(tx: Tx, name: string): Promise<void> {
    await tx.run(kysely.deleteFrom('unknown_operators').where('name_tag', '=', this.tagOf(name)));
  }

  /** Evicts the least tried names, so that a flood of new names cannot push out a locked one. */
  private async evict(tx: Tx): Promise<void> {
    const excess = (await tx.scalar(countRows('unknown_operators'))) - MAX_UNKNOWN + 1;
    if (excess <= 0) return;
    const least = kysely.selectFrom('unknown_operators').select('name_tag').orderBy('failures').orderBy('locked_until');
    await tx.run(kysely.deleteFrom('unknown_operators').where('name_tag', 'in', least.limit(excess)));
  }

  private tagOf(name: string): Uint8Array {
    return this.keystore.lookupHmac(Buffer.from(`unknown operator/${name}`));
  }
}
