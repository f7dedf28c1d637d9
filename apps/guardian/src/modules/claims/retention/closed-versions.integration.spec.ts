// @tier ci
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import type { SealedBackup } from '@wardkeep/protocol/internal';
import { codeOf, IDENTITY, keyOf, textOf } from '../../../testing/claimants.fixture.js';
import type { RecoveryNode } from '../../../testing/claims-node.fixture.js';
import { describeOnBothEngines } from '../../../testing/databases.js';
import { DAY } from '../../../testing/heirs.fixture.js';
import { OWN_INDEX } from '../../../testing/node-under-test.js';
import { listRows } from '../../../testing/tables.js';
import { HoldingsService } from '../../backups/retention/holdings.service.js';
import type { MailingNode } from '../../notifications/mailing-node.fixture.js';
import { ColumnCheckService } from '../../repair/column-check.service.js';
import { idOf, RENEWAL, startOwnerNode, type OwnerNode } from '../status/owner-node.fixture.js';
import { ErasureService } from './erasure.service.js';
import { VersionErasureService } from './version-erasure.service.js';

const ALIAS = { surname: 'Thief', givenNames: 'Tom', dateOfBirth: '1980-05-01' };

describeOnBothEngines('a closed version', (databases) => {
  let mail: MailingNode;
  let node: RecoveryNode;
  let first: SealedBackup;
  let heirs: OwnerNode['heirs'];
  let ada: OwnerNode['ada'];
  beforeEach(async () => {
    ({ mail, node, first, heirs, ada } = await startOwnerNode(await databases.open()));
  });
  afterEach(() => mail.stop());

  const remove = (sealed = first, owner = 'ada') =>
    node.sayAs(owner, 'deletion', { backupId: idOf(sealed), nonce: 'A'.repeat(43) });
  const ask = (upToVersion: number) => node.sayAs('ada', 'erasure-request', { backupId: idOf(first), upToVersion });
  const list = (query = {}) => node.get(ErasureService).list(query);
  const view = async (sealed = first) => (await list({ backupId: idOf(sealed) }))[0]!;
  const obstacles = async () => (await view()).versions.map((each) => each.obstacles.join());
  const sign = async (identities = [IDENTITY], closedBy?: string) => {
    const request = { backupId: idOf(first), closedBy: closedBy ?? (await view()).closedBy.id, identities };
    return node.get(ErasureService).sign(request, { name: 'olga', via: 'console' } as never);
  };
  const refusalOf = (signing: Promise<unknown>) =>
    signing.then(
      () => 'signed',
      (error) => `${error.code} ${error.extras.reason}`,
    );
  /** Other guardians sign for all closed versions. */
  async function agree(guardians = node.quorum): Promise<void> {
    const { backupId, closedBy, versions } = await view();
    const fields = { backupId, closedBy: closedBy.id, manifestIds: versions.map(({ manifestId }) => manifestId) };
    for (const index of guardians) await node.takeAs(index, 'erasure', fields);
  }
  async function sweep(days = 0): Promise<number> {
    node.clock.time += days * DAY;
    await node.sweeper.sweep();
    return (
      (await node.retirement.sweep(node.clock.now())) + (await node.get(VersionErasureService).sweep(node.clock.now()))
    );
  }
  /** Copies cover a time, and some other guardians hold whatever they are asked about. */
  function copy(before: number | null, holders = node.others): void {
    node.get(HoldingsService).dateCopiesWith(async () => before);
    node.peers.answer = async (index, _, body) => {
      const ids = holders.includes(index) ? (body as { manifestIds: string[] }).manifestIds : [];
      return { committed: ids, intact: ids };
    };
  }
  const report = async (ownerKey = textOf(keyOf('ada'))) => {
    const built = await ada.approvedClaim();
    const fields = { claimId: built.claim.id, backupId: idOf(first), ownerKey, since: node.clock.now() - 500 };
    for (const index of node.quorum) await node.takeAs(index, 'dated-override', fields);
    return built;
  };

  it('stays for years although its key asks for its erasure, and opens after an override', async () => {
    await remove();
    await ask(1);
    expect(await sweep(3650)).toBe(0);
    const built = await ada.approvedClaim();
    node.clock.time += 8 * DAY;
    expect(await ada.release(built, first)).toBe('BACKUP_SUPERSEDED');
    const fields = { claimId: built.claim.id, backupId: idOf(first), ownerKey: textOf(keyOf('ada')) };
    for (const index of node.quorum) await node.takeAs(index, 'override', fields);
    node.clock.time += 7 * DAY;
    expect(await ada.release(built, first)).toBe('ok');
  });

  it('stays although an earlier release stored a date of erasure, which the scrub corrects', async () => {
    const renewed = await node.enrol('ada', {}, RENEWAL);
    const columns = () => node.backups.listVersions(node.db, idOf(first));
    const right = await columns();
    await node.db.write((tx) => tx.execute('UPDATE backups SET delete_at = 1, policy_number = 77'));
    expect(await sweep(400)).toBe(0);
    const checks = node.get(ColumnCheckService);
    expect([await checks.checkBackup(renewed.manifest.id), await checks.checkBackup(first.manifest.id)]).toEqual([
      true,
      false,
    ]);
    expect(await columns()).toEqual(right);
  });

  it('is listed for guardians and in her check-up, with her request', async () => {
    expect(await codeOf(() => ask(1))).toBe('NOT_ERASABLE');
    await node.enrol('ada', {}, RENEWAL);
    expect([await codeOf(() => ask(2)), await list()]).toEqual(['NOT_ERASABLE', []]);
    expect(await list({ ownerKey: textOf(keyOf('ada')) })).toMatchObject([{ request: null }]);
    await ask(1);
    await sign();
    const at = node.clock.now();
    expect(await list()).toMatchObject([
      { closedBy: { kind: 'renewal' }, request: { at, upToVersion: 1 }, versions: [{ signedBy: [OWN_INDEX] }] },
    ]);
    expect((await node.checkUpOf('ada')).closed).toEqual([
      { backupId: idOf(first), count: 1, upToVersion: 1, requestedAt: at, signatures: 1 },
    ]);
  });

  it('is erased with the q-th signature, with its plan, and its quota is refunded', async () => {
    await remove();
    const others = node.others.slice(0, node.quorum.length - 1);
    await agree(others);
    node.clock.time += 1;
    await agree(others);
    expect(await sweep()).toBe(0);
    const usedBytes = async () => (await listRows(node.db, 'owners', {}))[0]!.used_bytes;
    const [before, { versions }] = [await usedBytes(), await sign()];
    await sign();
    expect(await node.count('statements', `type = 'erasure' AND signer_index = ${OWN_INDEX}`)).toBe(1);
    expect(await sweep()).toBe(1);
    for (const table of ['backup_parts', 'payloads', 'plan_keys']) expect(await node.count(table)).toBe(0);
    expect([before - (await usedBytes()), await list()]).toEqual([versions[0]!.bytes, []]);
  });

  it('is erased after a renewal only once t copies and t guardians hold that', async () => {
    await node.enrol('ada', {}, RENEWAL);
    const renewedAt = node.clock.now();
    await agree();
    // A thief's deletion must not spare the wait for copies.
    node.clock.time += DAY;
    await remove();
    const tooFew = node.others.slice(0, node.config.size.recoverThreshold - 2);
    for (const [before, holders] of [[null], [renewedAt - 1], [renewedAt + DAY, tooFew]] as const) {
      copy(before, holders);
      expect([await sweep(), (await obstacles())[0]]).toEqual([0, holders === undefined ? 'copies' : '']);
    }
    copy(renewedAt + DAY);
    expect([await sweep(), await sweep()]).toEqual([1, 0]);
    expect(await node.count('backups', "status = 'committed' AND backup_version = 2")).toBe(1);
  });

  it('is signed for only under the name of the person whom the guardian has met', async () => {
    await node.enrol('ada', {}, { ...RENEWAL, lookup: ALIAS });
    expect(await refusalOf(sign([ALIAS]))).toBe('NOT_ERASABLE other-name');
    await remove();
    expect((await sign([ALIAS])).versions.map(({ signedBy }) => signedBy)).toEqual([[], [OWN_INDEX]]);
    expect(await codeOf(() => sign([{ ...IDENTITY, dateOfBirth: '2999-01-01' }]))).toMatch(/^(IDENTITY|DATE|BIRTH)/);
  });

  it('is not signed for if the key has acted since the guardian looked', async () => {
    await node.enrol('ada', {}, RENEWAL);
    const { closedBy } = await view();
    await remove();
    expect(await refusalOf(sign([IDENTITY], closedBy.id))).toBe('NOT_ERASABLE changed');
  });

  it('is named again by a later signature, for a restored guardian that still holds it', async () => {
    const renewed = await node.enrol('ada', {}, RENEWAL);
    await node.db.write((tx) => node.retirement.retire(tx, first.manifest.id, 'committed', 'superseded', 0));
    await remove();
    await sign();
    const [own] = await node.statementRows.list(node.db, { backup_id: idOf(first) }, 'erasure');
    expect(JSON.parse(own!.text).body.manifestIds).toEqual([renewed.manifest.id, first.manifest.id]);
  });

  describe('for which q guardians have signed', () => {
    beforeEach(async () => {
      await remove();
      await agree();
    });

    it.each(['open', 'approved', 'vetoed', 'of heirs'])('stays until a claim that is %s expires', async (status) => {
      await ada.addItem();
      const built = await (status === 'of heirs'
        ? heirs.claim()
        : status === 'open'
          ? node.openClaim()
          : ada.approvedClaim());
      if (status === 'vetoed') await ada.veto(built);
      if (status === 'of heirs') await heirs.admitAs(node.others[0]!, built);
      expect([await sweep(), await refusalOf(sign())]).toEqual([0, 'NOT_ERASABLE claim']);
      expect(await sweep(400)).toBe(1);
    });

    it('stays during a dispute, also after its claim has expired', async () => {
      await report();
      expect([await sweep(400), await refusalOf(sign())]).toEqual([0, 'NOT_ERASABLE dispute']);
    });

    it('stays if a recovery cancels the deletion, also when the new key deletes it again', async () => {
      await ada.recover(first, 'new');
      await remove(first, 'new');
      expect(await sweep(400)).toBe(0);
      expect(await view()).toMatchObject({ versions: [{ signedBy: [], obstacles: [] }] });
    });
  });

  it('stays as the last one of an item that a report lists, so that later guardians learn of the report', async () => {
    await report();
    await ada.recover(first, 'new');
    const { origin } = first.manifest.body.header;
    await node.enrol('new', {}, { origin, ...RENEWAL });
    await sweep(400);
    await remove(first, 'new');
    await agree();
    expect([await obstacles(), await sweep()]).toEqual([['', 'evidence'], 1]);
    expect(await refusalOf(sign())).toBe('NOT_ERASABLE evidence');
  });
});
