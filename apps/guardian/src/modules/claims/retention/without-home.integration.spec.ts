import { afterEach, beforeEach, expect, it } from '@jest/globals';
import type { BuiltClaim, SealedBackup } from '@wardkeep/protocol/internal';
import { SettingsRepository } from '../../../platform/settings/settings.repository.js';
import { buildRecoveryNode, type RecoveryNode } from '../../../testing/claims-node.fixture.js';
import { describeOnBothEngines } from '../../../testing/databases.js';
import { DAY, heirsOn, INHERITANCE_POLICY } from '../../../testing/heirs.fixture.js';

describeOnBothEngines('when an upgraded federation has no home for the app', (databases) => {
  let node: RecoveryNode;
  let sealed: SealedBackup;
  beforeEach(async () => {
    node = await buildRecoveryNode(await databases.open());
    sealed = await node.enrol('ada', undefined, { heirs: INHERITANCE_POLICY });
  });
  afterEach(() => node.stop());

  async function upgrade(): Promise<void> {
    await node.db.write((tx) => node.get(SettingsRepository).save(tx, 'home-awaited-since', String(node.clock.now())));
    await node.federationService.refresh();
  }
  async function signHome(indexes: readonly number[]): Promise<void> {
    const fields = { configId: node.config.id, number: 1, url: 'http://127.0.0.1:1', holder: 'Valley' };
    for (const index of indexes) await node.takeAs(index, 'app-home', fields);
    await node.federationService.refresh();
  }
  async function after(days: number, { claim }: BuiltClaim) {
    node.clock.time += days * DAY;
    await node.sweeper.sweep();
    const { status, expires_at: expiresAt } = await node.standing.getClaim(claim.id);
    return { status, daysLeft: Math.round((expiresAt - node.clock.now()) / DAY) };
  }

  it('keeps an undecided claim open until two weeks after q guardians have signed one, and shows that date', async () => {
    const built = await node.openClaim();
    await upgrade();
    expect(await after(10, built)).toEqual({ status: 'open', daysLeft: 20 });
    expect(await after(15, built)).toEqual({ status: 'open', daysLeft: 14 });
    await signHome(node.fewer);
    expect(await after(400, built)).toEqual({ status: 'open', daysLeft: 14 });
    await signHome(node.quorum.slice(0, 1));
    expect(await after(13, built)).toEqual({ status: 'open', daysLeft: 1 });
    expect((await after(2, built)).status).toBe('expired');
  });

  it('lets guardians approve a recovery late, and its claimant collect it late', async () => {
    const built = await node.openClaim();
    await upgrade();
    await after(100, built);
    await node.approve(built.claim.id);
    expect((await after(100, built)).status).toBe('approved');
    await signHome(node.quorum);
    await after(13, built);
    expect(await heirsOn(node).ticket(built, sealed, 1, 'recovery')).toBe('ok');
    await after(2, built);
    expect(await heirsOn(node).ticket(built, sealed, 2, 'recovery')).toBe('CLAIM_EXPIRED');
  });

  it('lets heirs collect late', async () => {
    const heirs = heirsOn(node);
    const built = await heirs.claim();
    await heirs.certify(built, sealed);
    await upgrade();
    await after(800, built);
    expect(await heirs.ticket(built, sealed)).toBe('ok');
    await signHome(node.quorum);
    await after(15, built);
    expect(await heirs.ticket(built, sealed, 2)).toBe('CLAIM_EXPIRED');
  });

  it('revives no claim whose time had run out before the upgrade', async () => {
    const built = await node.openClaim();
    node.clock.time += 31 * DAY;
    await upgrade();
    expect((await after(0, built)).status).toBe('expired');
  });
});
