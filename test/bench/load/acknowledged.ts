import { parseEnvelope } from '@wardkeep/protocol/internal';
import { databaseOf } from '../throughput/databases.js';
import { openDriver } from '../throughput/floor/driver.js';
import type { Deployment } from './deployment.js';

/** Everything that the node has acknowledged, to be looked for in its database. */
export class Acknowledged {
  /** Texts of receipts, tickets, evaluations, releases and vetoes. */
  readonly statements: string[] = [];
  /** Manifest ids. */
  readonly commits: string[] = [];

  /** Kills the node's processes, and counts the acknowledged writes that its database lacks. */
  async countLost({ node, processes }: Deployment): Promise<{ acknowledged: number; lost: number }> {
    await Promise.all(processes.map((each) => each.kill9()));
    const driver = await openDriver(databaseOf(node));
    const [statements = [], commits = []] = await driver.transact([
      ['SELECT id FROM statements', []],
      ["SELECT manifest_id AS id FROM backups WHERE status = 'committed'", []],
    ]);
    await driver.close();
    const countMissing = (ids: readonly string[], rows: readonly Record<string, unknown>[]): number => {
      const stored = new Set(rows.map(({ id }) => id));
      return ids.filter((id) => !stored.has(id)).length;
    };
    const ids = this.statements.map((text) => parseEnvelope(text).id);
    return {
      acknowledged: ids.length + this.commits.length,
      lost: countMissing(ids, statements) + countMissing(this.commits, commits),
    };
  }
}
