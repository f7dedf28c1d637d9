// @tier ci
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { systemRng } from '@wardkeep/crypto/internal';
import { buildOwnerKey, type BuiltClaim, type SealedBackup } from '@wardkeep/protocol/internal';
import { describeOnBothEngines } from '../../../testing/databases.js';
import { OWN_INDEX } from '../../../testing/node-under-test.js';
import { codeOf, keyOf, textOf, releaseRequestOf } from '../../../testing/claimants.fixture.js';
import { startClaimed, type RecoveryNode } from '../../../testing/claims-node.fixture.js';
import { updateRows } from '../../../testing/tables.js';

describeOnBothEngines('when peers know of releases that this node does not', (databases) => {
  let node: RecoveryNode;
  let sealed: SealedBackup;
  let built: BuiltClaim;
  beforeEach(async () => {
    ({ node, sealed, built } = await startClaimed(await databases.open()));
  });
  afterEach(() => node.stop());

  const wanted = () => ({ claimId: built.claim.id, manifestId: sealed.manifest.id, path: 'recovery' as const });
  const keys = async () => ({ session: built.session.signing, claimKey: await node.claimKeyOf(sealed) });
  const release = async () => {
    const asked = { ...wanted(), attempt: 1, guardianIndex: OWN_INDEX };
    const { text, kem } = releaseRequestOf(asked, node.config, await keys(), node.clock.now(), systemRng);
    return node.releases.release(text, false, kem);
  };
  const releaseAs = (index: number, change: object = {}) => {
    const { id } = built.claim;
    const fields = { ...wanted(), requestId: id, certificate: [id], sealedDigest: id, ...change };
    return node.takeAs(index, 'release', fields);
  };
  const takeOver = async (owner = 'new owner') => {
    const { backupId } = sealed.manifest.body.header;
    const fields = { ...wanted(), backupId, newOwnerKey: textOf(keyOf(owner)) as never };
    const { text } = buildOwnerKey(fields, node.config, await keys(), node.clock.now());
    return node.statements.accept({ text }, 'client');
  };
  const releasers = () => node.others.slice(0, node.config.size.recoverThreshold);

  it('throws BACKUP_SUPERSEDED for a takeover through a replaced version, despite t releases', async () => {
    for (const index of releasers()) await releaseAs(index);
    await node.enrol('ada', undefined, { backupVersion: 2, number: 2 });
    expect(await codeOf(takeOver)).toBe('BACKUP_SUPERSEDED');
    expect(await node.count('backups', `owner_key = '${textOf(keyOf('ada'))}'`)).toBe(2);
  });

  it('throws BACKUP_NOT_FOUND for a takeover through an uncommitted version', async () => {
    for (const index of releasers()) await releaseAs(index);
    await node.db.write((tx) => updateRows(tx, 'backups', { status: 'staged' }, { manifest_id: sealed.manifest.id }));
    expect(await codeOf(takeOver)).toBe('BACKUP_NOT_FOUND');
  });

  it('reports one takeover to the former owner when a claimant names two new owner keys', async () => {
    await node.approve(built.claim.id);
    await takeOver();
    node.clock.time += 1;
    await takeOver('second thoughts');
    expect((await node.checkUpOf('ada')).takeOvers).toHaveLength(1);
  });

  it('recovers its own releases and tickets from a peer, even for unknown claims and backups', async () => {
    const forgotten = { claimId: node.config.id, manifestId: node.config.id };
    expect(await codeOf(() => releaseAs(2))).toBe('ok');
    expect(await node.count('releases')).toBe(0);
    expect(await codeOf(() => releaseAs(OWN_INDEX, forgotten))).toBe('ok');
    expect(await node.count('releases', `claim_id = '${node.config.id}'`)).toBe(1);
    const guess = { ...forgotten, path: 'recovery', configId: node.config.id, attempt: 4, alphaDigest: node.config.id };
    expect(await codeOf(() => node.takeAs(OWN_INDEX, 'ticket', guess))).toBe('ok');
    expect(await node.count('attempts', `manifest_id = '${node.config.id}' AND last = 4`)).toBe(1);
  });

  it('throws PEERS_NOT_ASKED while no peer responds to the quorum read', async () => {
    await node.approve(built.claim.id);
    const { answer } = node.peers;
    node.peers.answer = () => Promise.reject(new Error('peer is down'));
    expect(await codeOf(release)).toBe('PEERS_NOT_ASKED');
    expect(await node.count('releases')).toBe(0);
    node.peers.answer = answer;
    expect(await codeOf(release)).toBe('ok');
  });

  it('throws PARTS_NOT_HELD if the node lacks its shares', async () => {
    await node.approve(built.claim.id);
    await node.db.write((tx) => tx.execute('DELETE FROM backup_parts'));
    expect(await codeOf(release)).toBe('PARTS_NOT_HELD');
  });
});
