// @tier ci
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { decodeBase64url, encodeBase64url } from '@wardkeep/crypto/internal';
import {
  type BuiltClaim,
  digestField,
  identityDigest,
  lookupId,
  normalizeIdentity,
  type SealedBackup,
} from '@wardkeep/protocol/internal';
import { DELAY, IDENTITY, keyOf, START, textOf } from '../../testing/claimants.fixture.js';
import { buildRecoveryNode, type RecoveryNode } from '../../testing/claims-node.fixture.js';
import { describeOnBothEngines } from '../../testing/databases.js';
import { DAY, HEIR, heirsOn, INHERITANCE_POLICY, NOTARY } from '../../testing/heirs.fixture.js';
import { updateRows } from '../../testing/tables.js';

const FRIEND = digestField.parse(textOf(keyOf('friend')));
const leftTo = (digest: typeof NOTARY, identity = HEIR) => ({
  heirs: { ...INHERITANCE_POLICY, executors: [{ digest }] },
  plan: { executors: [{ digest, nonce: digest, identity, contact: '', mail: null, language: 'en' }] },
});
const idOf = ({ manifest }: SealedBackup) => manifest.body.header.backupId;

describeOnBothEngines('what guardians and claimants are told', (databases) => {
  let node: RecoveryNode;
  let heirs: ReturnType<typeof heirsOn>;
  beforeEach(async () => {
    node = await buildRecoveryNode(await databases.open());
    heirs = heirsOn(node);
  });
  afterEach(() => node.stop());

  const shown = async ({ claim }: BuiltClaim) => (await node.cases.get(claim.id)).backups.at(-1)!;
  const query = (built: BuiltClaim) =>
    node.queries.query(node.signAsClaimant(built, 'claim-query', { claimId: built.claim.id, nonce: built.claim.id }));
  /** Ada has died today, so every change is her own. */
  async function claimAsHeir(...matched: SealedBackup[]): Promise<BuiltClaim> {
    const built = await heirs.claim();
    const date = new Date(node.clock.now()).toISOString().slice(0, 10);
    for (const index of node.quorum) await heirs.approveAs(index, built, { date });
    await node.identityChecked(built.claim.id);
    for (const index of node.quorum) await heirs.matchAs(index, built, matched);
    return built;
  }

  it('dates a backup from its first version', async () => {
    await node.enrol();
    for (const number of [2, 3]) {
      node.clock.time += DAY;
      await node.enrol('ada', undefined, { number, backupVersion: number });
    }
    expect(await shown(await node.openClaim())).toMatchObject({ enrolledAt: START, backupVersion: 3 });
  });

  it('dates both the enrolment of a backup and its move to the claimed name', async () => {
    await node.enrol('ada', undefined, { lookup: 'maiden name' });
    for (const number of [2, 3]) {
      node.clock.time += DAY;
      await node.enrol('ada', undefined, { number, backupVersion: number });
    }
    expect(await shown(await node.openClaim())).toMatchObject({ firstEnrolledAt: START, enrolledAt: START + DAY });
  });

  it.each([
    ['a new beneficiary', FRIEND, 'EXECUTOR_NOT_NAMED'],
    ['the same beneficiary', NOTARY, 'EVIDENCE_MISSING'],
  ])('tells %s the real obstacle if the owner has just waived a document', async (_, before, missing) => {
    await node.enrol('ada', undefined, { heirs: { ...leftTo(before).heirs, papers: ['court-order'] } });
    const sealed = await node.enrol('ada', undefined, { ...leftTo(NOTARY), number: 2, backupVersion: 2 });
    const told = await query(await claimAsHeir(sealed));
    expect(told.heirs?.backups).toMatchObject([{ missing, claimAgainAt: START + 30 * DAY }]);
  });

  describe('when a new plan gives another name for the digest of a beneficiary', () => {
    const entry = { nonce: NOTARY, contact: '', mail: null, language: 'en' };
    async function namedAfter(first: typeof HEIR | null, second: typeof HEIR, days = 1) {
      const { federationId } = (await node.enrol('tablet')).manifest.body;
      const id = await lookupId(normalizeIdentity(IDENTITY, START).canonical, decodeBase64url(federationId));
      const digest = digestField.parse(encodeBase64url(identityDigest(id, decodeBase64url(entry.nonce))));
      const naming = (identity: typeof HEIR | null) => ({
        heirs: leftTo(digest).heirs,
        ...(identity !== null && { plan: { executors: [{ ...entry, digest, identity }] } }),
      });
      await node.enrol('ada', undefined, naming(first));
      node.clock.time += 50 * DAY;
      const sealed = await node.enrol('ada', undefined, { ...naming(second), number: 2, backupVersion: 2 });
      node.clock.time += days * DAY;
      const { backups } = await node.cases.get((await claimAsHeir()).claim.id);
      return backups.findLast(({ backupId }) => backupId === idOf(sealed))?.heirs?.named;
    }
    const rightful = [{ identity: { dateOfBirth: IDENTITY.dateOfBirth }, sameAs: null }];

    it('shows the person whom the owner named, and does not suggest the claimant', async () => {
      expect(await namedAfter(IDENTITY, HEIR)).toMatchObject(rightful);
    });

    it('shows no name if the earlier policy gave none', async () => {
      expect(await namedAfter(null, HEIR)).toMatchObject([{ identity: null, sameAs: null }]);
    });

    it('shows no false name once the earlier policy has ended', async () => {
      expect(await namedAfter(IDENTITY, HEIR, 31)).toMatchObject([{ identity: null, sameAs: null }]);
    });

    it('shows the new name if it fits the digest', async () => {
      expect(await namedAfter(null, IDENTITY)).toMatchObject(rightful);
    });
  });

  describe('during a change of beneficiary', () => {
    const [changedAt, effectiveAt] = [START + 50 * DAY, START + 80 * DAY];
    let sealed: SealedBackup;
    beforeEach(async () => {
      await node.enrol('ada', undefined, leftTo(FRIEND, IDENTITY));
      node.clock.time = changedAt;
      sealed = await node.enrol('ada', undefined, { ...leftTo(NOTARY), number: 2, backupVersion: 2 });
      node.clock.time += DAY;
    });

    it('shows both beneficiaries and the dates before any match', async () => {
      const built = await claimAsHeir();
      expect((await shown(built)).heirs).toMatchObject({
        change: { changedAt, effectiveAt, fields: ['executors'] },
        named: [
          { digest: NOTARY, change: 'added', sameAs: built.claim.id },
          { digest: FRIEND, change: 'removed', identity: { dateOfBirth: IDENTITY.dateOfBirth } },
        ],
      });
    });

    it('tells the new beneficiary when to claim again, beside another item, and certifies that claim', async () => {
      const other = await node.enrol('tablet', undefined, leftTo(NOTARY));
      const early = await claimAsHeir(sealed, other);
      node.clock.time = effectiveAt;
      const told = { backupId: idOf(sealed), missing: 'EXECUTOR_NOT_NAMED', claimAgainAt: effectiveAt };
      expect((await query(early)).heirs?.backups).toContainEqual(expect.objectContaining(told));
      const { backups } = (await query(await claimAsHeir(sealed))).heirs!;
      expect(backups[0]).toMatchObject({ backupId: idOf(sealed), missing: 'DELAY_NOT_OVER' });
    });

    it('gives the former beneficiary no date', async () => {
      const built = await claimAsHeir();
      const backups = [{ backupId: idOf(sealed), persons: [{ personId: built.claim.id, executorDigest: FRIEND }] }];
      for (const index of node.quorum) await heirs.matchAs(index, built, [], { number: 2, backups });
      const [told] = (await query(built)).heirs!.backups;
      expect([told?.missing, told?.claimAgainAt]).toEqual(['EXECUTOR_NOT_NAMED', undefined]);
    });
  });

  describe('about a backup that cannot be opened', () => {
    async function remove(sealed: SealedBackup, days: number): Promise<void> {
      node.clock.time += DAY;
      await node.sayAs('ada', 'deletion', { backupId: idOf(sealed), nonce: NOTARY });
      node.clock.time += days * DAY;
    }
    async function erase(sealed: SealedBackup): Promise<void> {
      await remove(sealed, 800);
      await node.db.write((tx) => node.retirement.retire(tx, sealed.manifest.id, 'committed', 'deleted', 0));
    }
    const set = ({ manifest }: SealedBackup, table: 'backups' | 'epoch_parts', changes: object) =>
      node.db.write((tx) => updateRows(tx, table, changes, { manifest_id: manifest.id }));
    const LOSSES: [string, string, (sealed: SealedBackup) => Promise<unknown>][] = [
      ['deleted', 'deleted but still kept', (sealed) => remove(sealed, 31)],
      ['deleted', 'erased', erase],
      ['left-behind', 'quarantined', (sealed) => set(sealed, 'backups', { status: 'quarantined' })],
      ['damaged', 'unreadable', (sealed) => set(sealed, 'backups', { manifest: 'x' })],
    ];

    it.each([1, 31])('shows guardians a deletion of %d days ago before they match', async (days) => {
      await remove(await node.enrol('ada', undefined, leftTo(NOTARY)), days);
      expect(await shown(await claimAsHeir())).toMatchObject({
        deletedAt: START + DAY,
        unclaimable: days > 30 ? 'deleted' : null,
      });
    });

    it.each<(typeof LOSSES)[number]>([
      ...LOSSES,
      ['damaged', 'without commitments', (sealed) => set(sealed, 'epoch_parts', { text: 'x' })],
    ])('tells the owner “%s” if it is %s, only after the approvals and the delay', async (reason, _, lose) => {
      const sealed = await node.enrol('ada', undefined, leftTo(NOTARY));
      await node.enrol('tablet');
      await lose(sealed);
      const built = await node.openClaim();
      expect(await query(built)).not.toHaveProperty('unavailable');
      await node.approve(built.claim.id, DELAY - 1);
      expect(await query(built)).not.toHaveProperty('unavailable');
      node.clock.time += 1;
      expect(await query(built)).toMatchObject({
        backups: [{ status: 'releasable' }],
        unavailable: [{ backupId: idOf(sealed), reason }],
      });
    });

    it.each(LOSSES)('tells an heir “%s” if it is %s, only after q approvals', async (reason, _, lose) => {
      const sealed = await node.enrol('ada', undefined, leftTo(NOTARY));
      await lose(sealed);
      const built = await heirs.claim();
      for (const index of node.fewer) await heirs.approveAs(index, built);
      await node.identityChecked(built.claim.id);
      expect(await query(built)).not.toHaveProperty('unavailable');
      await heirs.approveAs(node.quorum[0]!, built);
      expect((await query(built)).unavailable).toEqual([{ backupId: idOf(sealed), reason }]);
    });

    it('tells an heir nothing of a backup that was not for heirs', async () => {
      await remove(await node.enrol('ada', { heirs: false }), 800);
      expect(await query(await claimAsHeir())).not.toHaveProperty('unavailable');
    });

    it('reports no loss once the owner has renewed a backup that was left behind', async () => {
      await set(await node.enrol(), 'backups', { status: 'quarantined' });
      await node.enrol('ada', undefined, { number: 2, backupVersion: 2 });
      const built = await node.openClaim();
      await node.approve(built.claim.id);
      expect(await query(built)).not.toHaveProperty('unavailable');
    });
  });
});
