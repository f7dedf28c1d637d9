// @tier full
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import {
  type BuiltClaim,
  type ClaimPage,
  claimQueryResponse,
  type ClaimQueryResponse,
  LIMITS,
  type SealedBackup,
} from '@wardkeep/protocol/internal';
import { keyOf, textOf } from '../../../testing/claimants.fixture.js';
import { describeOnBothEngines } from '../../../testing/databases.js';
import { DAY } from '../../../testing/heirs.fixture.js';
import { findRow, insertRow, updateRows } from '../../../testing/tables.js';
import { idOf, type OwnerNode, startOwnerNode } from './owner-node.fixture.js';

const PAGE = LIMITS.backupsPerClaim;

describeOnBothEngines('when a name has more versions than a page', (databases) => {
  let { node, mail, ada, first } = {} as OwnerNode;
  beforeEach(async () => {
    ({ node, mail, ada, first } = await startOwnerNode(await databases.open()));
  });
  afterEach(() => mail.stop());

  /** Adds rows like a backup's, under owner keys that are older than hers. They take places, but read as damaged. */
  async function addLike({ manifest }: SealedBackup, count: number, keyAt: (at: number) => string): Promise<void> {
    const row = (await findRow(node.db, 'backups', { manifest_id: manifest.id }))!;
    const owner = (await findRow(node.db, 'owners', { owner_key: row.owner_key }))!;
    const keys = Array.from({ length: count }, (_, at) => keyAt(at));
    await node.db.write(async (tx) => {
      for (const key of new Set(keys))
        if (key === owner.owner_key) await updateRows(tx, 'owners', { created_at: 1 }, { owner_key: key });
        else await insertRow(tx, 'owners', { ...owner, owner_key: key, created_at: 1 });
      for (const [at, key] of keys.entries()) {
        const ids = { manifest_id: `${at}A`.padStart(43, '-'), backup_id: `${at}A`.padStart(22, '-') };
        await insertRow(tx, 'backups', { ...row, ...ids, owner_key: key, committed_at: row.committed_at! + 1 });
      }
    });
  }

  async function plantOlderKeys(): Promise<void> {
    await addLike(await node.enrol('planter'), PAGE, (at) => textOf(keyOf(`planter ${at}`)));
  }

  async function pagesOf(built: BuiltClaim): Promise<ClaimQueryResponse[]> {
    const query = node.signAsClaimant(built, 'claim-query', { claimId: built.claim.id, nonce: built.claim.id });
    const pages: ClaimQueryResponse[] = [];
    let page: ClaimPage | undefined;
    do {
      pages.push(claimQueryResponse.parse(await node.queries.query(query, { page })));
      page = pages.at(-1)!.nextPage;
    } while (page !== undefined);
    return pages;
  }

  const listsHers = ({ backups }: ClaimQueryResponse) => backups.some((each) => each.manifest === first.manifest.text);

  it('lists her backup after those of older keys, and releases it', async () => {
    await plantOlderKeys();
    const built = await ada.approvedClaim();
    expect((await pagesOf(built)).map(listsHers)).toEqual([false, true]);
    expect(await ada.release(built, first)).toBe('ok');
  });

  it('warns her, and shows her backup in the case', async () => {
    await plantOlderKeys();
    await mail.start();
    const { claim } = await ada.approvedClaim();
    expect((await mail.read()).join()).toContain('ada@example.org');
    expect((await node.cases.get(claim.id)).backups.map(({ backupId }) => backupId)).toContain(idOf(first));
  });

  it('lists her backup although a thief has added a page of them with her key', async () => {
    await addLike(first, PAGE + 1, () => textOf(keyOf('ada')));
    const pages = await pagesOf(await ada.approvedClaim());
    expect([pages.length, pages.filter(listsHers).length]).toEqual([2, 1]);
  });

  it('neither ends the claim nor calls it vetoed because the owner of the first page vetoes', async () => {
    const planted = await node.enrol('planter');
    await addLike(planted, PAGE, () => textOf(keyOf('planter')));
    const built = await ada.approvedClaim();
    await node.sayAs('planter', 'veto', { claimId: built.claim.id, backupId: idOf(planted) });
    await mail.start();
    await mail.settle();
    expect(new Set((await pagesOf(built)).map(({ status }) => status))).not.toContain('vetoed');
    expect(await ada.release(built, first)).toBe('ok');
  });

  it('keeps the claim open for a longer wait on a later page', async () => {
    const slow = await node.enrol('slow', { delaySeconds: 90 * 86_400 });
    await plantOlderKeys();
    const built = await ada.approvedClaim();
    node.clock.time += 91 * DAY;
    await node.sweeper.sweep();
    expect((await pagesOf(built))[0]!.status).not.toBe('expired');
    expect(await ada.release(built, slow)).toBe('ok');
  });
});
