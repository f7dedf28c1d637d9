// @tier ci
import { afterEach, beforeEach, expect, it, jest } from '@jest/globals';
import { type BuiltClaim, type ClaimQueryBody, parseEnvelopeOf, type SealedBackup } from '@wardkeep/protocol/internal';
import { describeOnBothEngines } from '../../testing/databases.js';
import { ClaimStatusService } from '../claims/status/claim-status.service.js';
import { idOf, startOwnerNode, type OwnerNode } from '../claims/status/owner-node.fixture.js';

describeOnBothEngines('when a device asks about one of several backups', (databases) => {
  let owner: OwnerNode;
  let second: SealedBackup;
  beforeEach(async () => {
    owner = await startOwnerNode(await databases.open());
    second = await owner.ada.addItem();
  });
  afterEach(async () => {
    jest.restoreAllMocks();
    await owner.mail.stop();
  });

  const query = (built: BuiltClaim, asked: Omit<ClaimQueryBody, 'query'> = {}) => {
    const { id } = built.claim;
    return owner.node.queries.query(owner.node.signAsClaimant(built, 'claim-query', { claimId: id, nonce: id }), asked);
  };

  it('lists only that backup for a claim, by either of its ids, as the whole list has it', async () => {
    const built = await owner.ada.approvedClaim();
    const whole = await query(built);
    const backups = whole.backups.filter(({ manifest }) => manifest === second.manifest.text);
    expect([whole.backups.length, backups.length]).toEqual([2, 1]);
    for (const id of [idOf(second), second.manifest.id])
      expect(await query(built, { only: [id] })).toEqual({ ...whole, backups });
  });

  it('tells a claimant without approvals nothing about a backup that she names', async () => {
    const built = await owner.node.openClaim();
    expect(await query(built, { only: [idOf(second)] })).toEqual(await query(built));
  });

  it('derives a claim once for each query, before its approval and after', async () => {
    const open = await owner.node.openClaim();
    owner.node.clock.time += 1000;
    const claims = [open, await owner.ada.approvedClaim()];
    const read = jest.spyOn(ClaimStatusService.prototype, 'readRecord');
    for (const { claim } of claims) await owner.node.standing.getForClaimant(claim.id, 0);
    expect(read.mock.calls.map(([, { claim }]) => claim.lookup_tag !== null)).toEqual([false, true]);
  });

  it('proves only that backup in a check-up, or lists only the claims on both', async () => {
    await owner.ada.approvedClaim();
    const ask = async (only?: string) => {
      const { health, claims } = await owner.node.checkUpOf('ada', only === undefined ? {} : { only });
      return { held: parseEnvelopeOf(health, 'health').body.backups.map(({ backupId }) => backupId), claims };
    };
    const { held, claims } = await ask();
    expect([held.length, claims.length]).toEqual([2, 2]);
    expect(await ask(idOf(second))).toEqual({ held: [idOf(second)], claims: [] });
    expect(await ask('claims')).toEqual({ held: [], claims });
  });
});
