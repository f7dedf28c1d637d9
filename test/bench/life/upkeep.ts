/** A guardian's regular work on its whole store: the scrub, and the copy that it sends to its storage. */
import { statSync } from 'node:fs';
import { join } from 'node:path';
import { ageRecipientOf, systemRng } from '@wardkeep/crypto/internal';
import type { BackupHealthResponse } from '@wardkeep/operator';
import { createRescueSheet, type RescueSheet } from '@wardkeep/protocol/internal';
import type { GuardianNode } from '../../e2e/harness/index.js';
import { copiesOf, setCopies, type startWebdav } from '../../e2e/harness/storage-servers.js';
import type { Row } from '../frame/row.js';
import { compare, GROWTH, inTurns, timeOf, type Pair } from './comparison.js';
import { pollUntil, type FilledFederation } from './filled-federation.js';

const POLL_MS = 100;

/** Scrubs a node until it has compared its backups with its peers', and fails unless all of them hold all, undamaged. */
export async function scrub(node: GuardianNode, { backups, guardians }: FilledFederation): Promise<void> {
  await node.post('/admin/v1/backup-health/scrub');
  const { scrub, damaged, incompleteRecords, replication } = await pollUntil('the scrub', POLL_MS, async () => {
    const health: BackupHealthResponse = await node.get('/admin/v1/backup-health');
    return !health.isChecking && health;
  });
  const heldByAll = replication?.byHolders.find(({ holders }) => holders === guardians.length)?.backups;
  const faults = (scrub?.found ?? 0) + damaged.backups + incompleteRecords;
  if (scrub?.checked !== backups || heldByAll !== backups || faults > 0) {
    const found = JSON.stringify({ scrub, damaged, incompleteRecords, replication });
    throw new Error(`the scrub of ${node.name} did not find ${backups} intact backups: ${found}`);
  }
}

/** Each round scrubs another guardian. */
export async function measureScrub(pair: Pair, rounds: number): Promise<Row[]> {
  const samples = await inTurns(pair, { rounds }, async (federation, round) => {
    const node = federation.guardians[round]!;
    return { scrub: (await timeOf(() => scrub(node, federation))) / 1000 };
  });
  return compare(samples, { scrub: { name: 'scrub', unit: 's', atMost: GROWTH.wholeStore } });
}

/** The storage and the rescue sheets of each federation's first guardian. */
export class Copies {
  readonly #sheets = new Map<FilledFederation, RescueSheet>();

  constructor(private readonly storage: Awaited<ReturnType<typeof startWebdav>>) {}

  /** A copy is written, encrypted, sent and read back. The first round sets the storage up. */
  async measure(pair: Pair, rounds: number): Promise<Row[]> {
    const samples = await inTurns(pair, { rounds }, async (federation) => {
      const begun = performance.now();
      const file = await this.send(federation);
      const copy = (performance.now() - begun) / 1000;
      return { copy, file: statSync(file).size / 1e6, database: federation.databaseBytes() / 1e6 };
    });
    return compare(samples, {
      copy: { name: 'copy to WebDAV', unit: 's', atMost: GROWTH.wholeStore },
      file: { name: 'share file', unit: 'MB', atMost: GROWTH.wholeStore },
      database: { name: 'database', unit: 'MB', atMost: GROWTH.wholeStore },
    });
  }

  /** Has the first guardian send a new copy, and gives the path of that file in the storage. */
  async send(federation: FilledFederation): Promise<string> {
    const { first, size } = federation;
    const askedAt = Date.now();
    if (this.#sheets.has(federation)) await first.post('/admin/v1/copies/now');
    else await this.#setUp(federation);
    const { problem, copies } = await pollUntil('the copy', POLL_MS, async () => {
      const status = await copiesOf(first);
      return !status.isCopying && status;
    });
    const [newest] = copies;
    if (problem !== null || newest === undefined || newest.isOutdated || newest.at < askedAt)
      throw new Error(`no new copy was made: ${JSON.stringify({ problem, newest })}`);
    const file = join(this.storage.root, String(size), newest.name);
    if (statSync(file).size !== newest.bytes) throw new Error(`the stored copy does not have ${newest.bytes} bytes`);
    return file;
  }

  sheetOf(federation: FilledFederation): RescueSheet {
    const sheet = this.#sheets.get(federation);
    if (sheet === undefined) throw new Error('copies are not set up');
    return sheet;
  }

  async #setUp(federation: FilledFederation): Promise<void> {
    const { first, size } = federation;
    const { fingerprint } = await copiesOf(first);
    const sheet = createRescueSheet({ fingerprint, guardian: first.name, storage: null, now: Date.now() }, systemRng);
    await setCopies(first, {
      recipient: await ageRecipientOf(sheet.identity),
      storage: this.storage.form(String(size)),
    });
    this.#sheets.set(federation, sheet);
  }
}
