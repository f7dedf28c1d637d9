// @tier ci
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { systemRng } from '@wardkeep/crypto/internal';
import { buildReleaseRequest, type BuiltClaim, type SealedBackup } from '@wardkeep/protocol/internal';
import { codeOf, IDENTITY, keyOf, OPERATOR, sealFor, textOf } from '../../testing/claimants.fixture.js';
import { startClaimed, type RecoveryNode } from '../../testing/claims-node.fixture.js';
import { describeOnBothEngines } from '../../testing/databases.js';

describeOnBothEngines('when a statement refers to something unknown', (databases) => {
  let node: RecoveryNode;
  let sealed: SealedBackup;
  let built: BuiltClaim;
  beforeEach(async () => {
    ({ node, sealed, built } = await startClaimed(await databases.open()));
  });
  afterEach(() => node.stop());

  /** A well-formed id that matches no claim or document. */
  const unknown = () => node.config.id;

  it('throws BACKUP_NOT_FOUND for a veto, an override or a release request on an unknown backup', async () => {
    const { id: claimId } = built.claim;
    const { manifest } = await sealFor(node.federation, 'bo', undefined, {});
    const about = { claimId, backupId: manifest.body.header.backupId };
    expect(await codeOf(() => node.sayAs('ada', 'veto', about))).toBe('BACKUP_NOT_FOUND');
    const override = { ...about, ownerKey: textOf(keyOf('ada')) };
    expect(await codeOf(() => node.takeAs(2, 'override', override))).toBe('BACKUP_NOT_FOUND');
    const asked = { claimId, manifestId: manifest.id, path: 'recovery', attempt: 1, guardianIndex: 2 } as const;
    const keys = { session: built.session.signing, claimKey: await node.claimKeyOf(sealed) };
    const { text } = buildReleaseRequest(asked, node.config, keys, node.clock.now(), systemRng);
    expect(await codeOf(() => node.statements.accept({ text }, 'peer/2'))).toBe('BACKUP_NOT_FOUND');
    expect(await node.count('statements', "type IN ('veto', 'override', 'release-request')")).toBe(0);
  });

  it('throws BACKUP_NOT_CLAIMED for an override on a backup under another identity', async () => {
    const { manifest } = await node.enrol('bo', undefined, { lookup: 'somebody else' });
    const { backupId } = manifest.body.header;
    const fields = { claimId: built.claim.id, backupId, ownerKey: textOf(keyOf('bo')) };
    expect(await codeOf(() => node.takeAs(2, 'override', fields))).toBe('BACKUP_NOT_CLAIMED');
    expect(await node.count('statements', "type = 'override'")).toBe(0);
  });

  it('throws CLAIM_NOT_FOUND for a vouch or evidence on an unknown claim', async () => {
    const { id: voteId } = await node.voteAs(2, built.claim.id);
    expect(await codeOf(() => node.takeAs(2, 'vouch', { claimId: unknown(), voteId }))).toBe('CLAIM_NOT_FOUND');
    expect(await codeOf(() => node.evidence.open(unknown(), unknown()))).toBe('CLAIM_NOT_FOUND');
  });

  it('unlocks only claimed backups, and only on the claim’s path', async () => {
    await node.approve(built.claim.id);
    const other = await node.enrol('bo', undefined, { lookup: 'somebody else' });
    const unlock = (manifestId: string, path: 'recovery' | 'inheritance') =>
      codeOf(() => node.unlocks.unlock(built.claim.id, { manifestId, path, limit: 20 } as never, OPERATOR));
    expect(await unlock(other.manifest.id, 'recovery')).toBe('BACKUP_NOT_FOUND');
    expect(await unlock(sealed.manifest.id, 'inheritance')).toBe('UNLOCK_INVALID');
    expect(await node.count('statements', "type = 'unlock'")).toBe(0);
    expect(await unlock(sealed.manifest.id, 'recovery')).toBe('ok');
  });

  it('throws WRONG_EPOCH for a query of a future epoch', async () => {
    const { id: claimId } = built.claim;
    const text = node.signAsClaimant(built, 'claim-query', { claimId, nonce: claimId, epoch: node.config.epoch + 1 });
    expect(await codeOf(() => node.queries.query(text))).toBe('WRONG_EPOCH');
  });

  it('throws CLAIM_INVALID for a peer’s claim that lacks a guardian’s parcel', async () => {
    const { claim, parcels } = await node.buildClaim({ ...IDENTITY, surname: 'Other' });
    const sendFromPeer = (some: typeof parcels) =>
      codeOf(() => node.statements.accept({ text: claim.text, parcels: [...some] }, 'peer/2'));
    expect(await sendFromPeer(parcels.slice(1))).toBe('CLAIM_INVALID');
    expect(await node.count('claims')).toBe(1);
    expect(await sendFromPeer(parcels)).toBe('ok');
  });
});
