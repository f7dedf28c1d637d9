// One node with an owner's first backup, and what she and her claimants do to it.
import { expect } from '@jest/globals';
import { Module } from '@nestjs/common';
import { systemRng } from '@wardkeep/crypto/internal';
import { buildOwnerKey, type BuiltClaim, type SealedBackup } from '@wardkeep/protocol/internal';
import { originOf } from '@wardkeep/testing';
import { codeOf, keyOf, textOf, releaseRequestOf } from '../../../testing/claimants.fixture.js';
import { DAY, heirsOn } from '../../../testing/heirs.fixture.js';
import { OWN_INDEX } from '../../../testing/node-under-test.js';
import { BackupsModule } from '../../backups/backups.module.js';
import { TermsHandler } from '../../federation/terms.handler.js';
import { startMailingNode } from '../../notifications/mailing-node.fixture.js';
import { ColumnCheckService } from '../../repair/column-check.service.js';
import { ClaimStatusModule } from './claim-status.module.js';

export const RENEWAL = { backupVersion: 2, number: 2 };
export const idOf = ({ manifest }: SealedBackup) => manifest.body.header.backupId;

@Module({ imports: [BackupsModule, ClaimStatusModule], providers: [ColumnCheckService, TermsHandler] })
class ExtraModule {}

export type OwnerNode = Awaited<ReturnType<typeof startOwnerNode>>;

export async function startOwnerNode(database: Parameters<typeof startMailingNode>[0]) {
  const mail = await startMailingNode(database, undefined, undefined, [ExtraModule]);
  const { node, sealed: first } = mail;
  node.clock.time += 1000;
  const addItem = (owner = 'ada', policy = {}, choices = {}) =>
    node.enrol(owner, policy, { origin: { ...originOf(keyOf(owner)), nonce: 'A'.repeat(22) as never }, ...choices });
  const approvedClaim = async () => {
    const built = await node.openClaim();
    await node.approve(built.claim.id);
    return built;
  };
  const signersOf = async ({ claim, session }: BuiltClaim, sealed: SealedBackup) => ({
    wanted: { claimId: claim.id, manifestId: sealed.manifest.id, path: 'recovery' as const },
    keys: { session: session.signing, claimKey: await node.claimKeyOf(sealed) },
  });
  const requestOf = async (built: BuiltClaim, sealed: SealedBackup, guardianIndex: number = OWN_INDEX) => {
    const { wanted, keys } = await signersOf(built, sealed);
    return releaseRequestOf({ ...wanted, attempt: 1, guardianIndex }, node.config, keys, node.clock.now(), systemRng);
  };
  const release = (built: BuiltClaim, sealed: SealedBackup) =>
    codeOf(async () => {
      const { text, kem } = await requestOf(built, sealed);
      return node.releases.release(text, false, kem);
    });
  const recover = async (sealed: SealedBackup, owner: string) => {
    const built = await approvedClaim();
    expect(await release(built, sealed)).toBe('ok');
    const { wanted, keys } = await signersOf(built, sealed);
    const fields = { ...wanted, backupId: idOf(sealed), newOwnerKey: textOf(keyOf(owner)) as never };
    await node.statements.accept({ text: buildOwnerKey(fields, node.config, keys, node.clock.now()).text }, 'client');
    return built;
  };
  const veto = ({ claim }: BuiltClaim, sealed = first) =>
    node.sayAs('ada', 'veto', { claimId: claim.id, backupId: idOf(sealed) });
  const daysLeft = async ({ claim }: BuiltClaim, { manifest } = first) => {
    const { backups } = await node.standing.get(node.db, claim.id);
    return (backups.find(({ row }) => row.manifest_id === manifest.id)!.state.releasableAt! - node.clock.now()) / DAY;
  };
  const statusesShown = async () => (await node.checkUpOf('ada')).claims.map(({ status }) => status);

  return {
    mail,
    node,
    first,
    heirs: heirsOn(node),
    ada: { addItem, approvedClaim, requestOf, signersOf, release, recover, veto, daysLeft, statusesShown },
  };
}
