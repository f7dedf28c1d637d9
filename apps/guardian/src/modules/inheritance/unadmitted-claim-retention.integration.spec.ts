// @tier ci
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { systemRng } from '@wardkeep/crypto/internal';
import { buildJoin, type BuiltClaim } from '@wardkeep/protocol/internal';
import { IDENTITY, OPERATOR } from '../../testing/claimants.fixture.js';
import { buildRecoveryNode, type RecoveryNode } from '../../testing/claims-node.fixture.js';
import { describeOnBothEngines } from '../../testing/databases.js';
import { DAY, HEIR, heirsOn } from '../../testing/heirs.fixture.js';
import { ClaimIdentityService } from '../claims/identity/claim-identity.service.js';
import { KeptDetailsService } from '../claims/identity/kept-details.service.js';
import { ClaimStatusService } from '../claims/status/claim-status.service.js';

const CLARA = { ...HEIR, givenNames: 'Clara' };

describeOnBothEngines('when an unadmitted inheritance claim lasts into later epochs', (databases) => {
  let node: RecoveryNode;
  let heirs: ReturnType<typeof heirsOn>;
  let built: BuiltClaim;
  beforeEach(async () => {
    node = await buildRecoveryNode(await databases.open());
    heirs = heirsOn(node);
    built = await heirs.claim();
    const about = { config: node.config, claimId: built.claim.id, identity: CLARA, contact: '+41 31' };
    const { join, parcels } = await buildJoin({ ...about, now: node.clock.now() }, systemRng);
    await node.statements.accept({ text: join.text, parcels: [...parcels] }, 'client');
    await node.deaths.publish({ identity: IDENTITY, contact: '+41 44' }, OPERATOR);
  });
  afterEach(() => node.stop());

  const moveAndErase = async () => {
    await node.moveOn();
    await node.moves.eraseEpoch(node.config.epoch - 1);
  };

  it('keeps the identities in the claim, its join and a death notice readable', async () => {
    for (const epoch of [2, 3]) {
      await moveAndErase();
      expect(node.keystore.epochs).toEqual([epoch]);
      expect(await node.count('kept_details', `epoch = ${epoch}`)).toBe(3);
    }
    await heirs.admitAs(node.others[0]!, built);
    expect(await node.identityChecked(built.claim.id)).toBe('matches');
    const shown = await node.cases.get(built.claim.id);
    expect(shown.identity).toMatchObject(IDENTITY);
    expect(shown.heirs?.joins).toMatchObject([{ identity: { givenNames: 'Clara', contact: '+41 31' } }]);
    expect((await node.deathViews.list()).notices).toMatchObject([{ identity: IDENTITY }]);
  });

  it('erases details without a statement at the next reshare', async () => {
    const details = await node
      .get(ClaimIdentityService)
      .findDetails(await node.get(ClaimStatusService).getClaim(built.claim.id), 'transfer');
    await node.get(KeptDetailsService).keep('stray', details!, node.config.epoch);
    expect(await node.count('kept_details', "statement_id = 'stray'")).toBe(1);
    await moveAndErase();
    expect(await node.count('kept_details', "statement_id = 'stray'")).toBe(0);
  });

  it('erases those identities 90 days after the claim ends', async () => {
    await moveAndErase();
    const { id: claimId } = built.claim;
    await node.statements.accept({ text: node.signAsClaimant(built, 'withdraw', { claimId }) }, 'client');
    node.clock.time += 90 * DAY + 1;
    await node.sweeper.sweep();
    expect(await node.count('kept_details')).toBe(0);
  });
});
