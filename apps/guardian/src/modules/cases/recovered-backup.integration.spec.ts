// @tier ci
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { Database } from '../../platform/database/index.js';
import { keyOf, textOf } from '../../testing/claimants.fixture.js';
import { findRow, updateRows } from '../../testing/tables.js';
import type { FederationNode } from '../../testing/test-federation.js';
import { ClaimStatusService } from '../claims/status/claim-status.service.js';
import { UnavailableBackupsService } from '../release/unavailable-backups.service.js';
import { DAY, Lifetime } from '../reshare/lifetime.fixture.js';
import { Owner, willFor, type Claim } from '../reshare/owners.fixture.js';
import { CasesService } from './cases.service.js';

const QUOTA = 900_000_000;
const life = new Lifetime();
const [rotated, installed] = [new Owner(life, 'Ada'), new Owner(life, 'Bea')];
const recoveries: Claim[] = [];
let enrolledAt: number;

const accountOn = (node: FederationNode, key: Owner['key']) =>
  findRow(node.get(Database), 'owners', { owner_key: textOf(key) });

async function setAccounts(changes: object, where: object = {}): Promise<void> {
  for (const node of life.guardians) await node.get(Database).write((tx) => updateRows(tx, 'owners', changes, where));
}

beforeAll(async () => {
  await life.found();
  enrolledAt = life.clock.now();
  for (const owner of [rotated, installed]) await owner.enrol();
  await setAccounts({ invite_id: 'family', quota_bytes: QUOTA });
  await life.pass(100);
  for (const owner of [rotated, installed]) {
    const claim = await owner.claim();
    await life.pass(1);
    await claim.release();
    await claim.takeOver();
    recoveries.push(claim);
  }
  await rotated.enrol(willFor('Eva', 30));
});
afterAll(() => life.stop());

it('gives a recovered backup’s new key the invite, quota and age of the old one', async () => {
  const { created_at: createdAt } = (await accountOn(life.first, keyOf('Ada')))!;
  const inherited = { invite_id: 'family', quota_bytes: QUOTA };
  expect(await accountOn(life.first, rotated.key)).toMatchObject({ ...inherited, created_at: createdAt });
  expect(await accountOn(life.first, installed.key)).toMatchObject({ ...inherited, used_bytes: 0 });
});

it('tells the claimant that a later renewal needs a new claim', async () => {
  await rotated.enrol(willFor('Eva', 30));
  const snapshot = await life.first.get(ClaimStatusService).getForClaimant(recoveries[0]!.built.claim.id);
  const told = await life.first.get(UnavailableBackupsService).list(snapshot, life.clock.now());
  expect(told).toEqual([{ backupId: rotated.backupId, reason: 'after-release' }]);
});

it('gives a newcomer the quota of the key that made each version', async () => {
  await setAccounts({ quota_bytes: 2 * QUOTA }, { owner_key: textOf(installed.key) });
  await life.pass(100);
  await life.replace(life.guardians.slice(2));
  for (const key of [keyOf('Bea'), installed.key, rotated.key])
    expect(await accountOn(life.newcomers[0]!, key)).toMatchObject({ quota_bytes: QUOTA });
}, 180_000);

it('shows the first date on every guardian, and the invite even if an earlier release recovered the backup', async () => {
  await setAccounts({ invite_id: null }, { owner_key: textOf(rotated.key) });
  const { built } = await rotated.claim('Eva');
  const views = await Promise.all(life.guardians.map((node) => node.get(CasesService).get(built.claim.id)));
  const shown = views.map(({ backups }) => backups.at(-1)!);
  expect(shown.map((backup) => Math.floor((backup.enrolledAt! - enrolledAt) / DAY))).toEqual([0, 0, 0]);
  expect(shown.map(({ heirs }) => heirs?.invite)).toEqual(['family', 'family', null]);
});
