// @tier full
import { afterAll, beforeAll, expect, it, jest } from '@jest/globals';
import type { InvitesResponse } from '@wardkeep/operator';
import { parseInvite, inviteKeyOf, PUBLIC_API, publicKeyText } from '@wardkeep/protocol/internal';
import { Database } from '../../../platform/database/index.js';
import { SettingsRepository } from '../../../platform/settings/settings.repository.js';
import { codeOf } from '../../../testing/claimants.fixture.js';
import { downloadFrom, showing } from '../../../testing/downloads.fixture.js';
import { eventually, type FederationNode, isActing } from '../../../testing/test-federation.js';
import { CopyReportService } from '../../replication/copy-report.service.js';
import { DAY, Lifetime } from '../../reshare/lifetime.fixture.js';
import { Owner } from '../../reshare/owners.fixture.js';
import { exchange, survivalOf } from './survival.fixture.js';

const life = new Lifetime({ awaitsCopies: true, hasHome: true });
let [first, second, third] = [] as unknown as [FederationNode, FederationNode, FederationNode];
const ada = new Owner(life, 'Ada');

const awaitedAt = async (node: FederationNode) => (await node.admin<InvitesResponse>('GET', '/invites')).awaitedCopies;
const enrol = (name: string) => codeOf(() => new Owner(life, name).enrol());

async function keepDownload(node: FederationNode): Promise<void> {
  await node.admin('PUT', '/share-file/checked', showing(await downloadFrom(node)));
  await exchange(life.guardians);
}

async function loseDownload(node: FederationNode): Promise<void> {
  await node.admin('DELETE', '/share-file/checked');
  await exchange(life.guardians);
}

beforeAll(async () => {
  await life.found();
  [first, second, third] = life.guardians as [FederationNode, FederationNode, FederationNode];
});
afterAll(() => life.stop());

it('refuses a new owner, and tells guardians whose copies are missing', async () => {
  expect(await enrol('Ben')).toBe('COPIES_NEEDED');
  const { code } = await first.admin('POST', '/invites', {});
  const body = { tokenKey: publicKeyText(inviteKeyOf(parseInvite(code).enrolmentToken!)) };
  expect((await first.call('public', 'POST', PUBLIC_API.checkInvite.path, { body })).body.code).toBe('COPIES_NEEDED');
  expect(await awaitedAt(third)).toEqual({ more: 2, lacking: ['Guardian 1', 'Guardian 2', 'Guardian 3'] });
});

it('is not opened by fewer than t guardians, whatever they say', async () => {
  await keepDownload(first);
  expect(await awaitedAt(third)).toEqual({ more: 1, lacking: ['Guardian 2', 'Guardian 3'] });
  await loseDownload(first);
  expect(await enrol('Ben')).toBe('COPIES_NEEDED');
});

it('admits owners once t guardians have had a copy, although another reports nothing', async () => {
  const silence = jest.spyOn(third.get(CopyReportService), 'own').mockResolvedValue({});
  await keepDownload(second);
  expect(await codeOf(() => ada.enrol())).toBe('ok');
  silence.mockRestore();
});

it('stops counting a copy 120 days after a version that it lacks, and not for its age', async () => {
  const survivesAfter = async (days: number) => {
    life.clock.shift += days * DAY;
    await exchange(life.guardians);
    return (await survivalOf(third)).answer!.before !== null;
  };
  for (const node of [first, second]) await keepDownload(node);
  expect(await survivesAfter(200)).toBe(true);
  life.clock.shift += 1000;
  expect(await enrol('Cy')).toBe('ok');
  expect([await survivesAfter(119), await survivesAfter(2)]).toEqual([true, false]);
});

it('stays open without any copy, also at the newcomers of a reshare', async () => {
  for (const node of [first, second]) await loseDownload(node);
  await life.replace([third]);
  await eventually(async () => (await awaitedAt(life.newcomers[0]!)) === null);
  expect(await enrol('Di')).toBe('ok');
});

it('lets an owner renew where guardians never had copies, as after an upgrade', async () => {
  for (const node of life.guardians) {
    await node.get(Database).write(async (tx) => {
      await node.get(SettingsRepository).remove(tx, 'had-copies');
      await node.get(SettingsRepository).removeKind(tx, 'health/copies-of');
    });
    await node.stop();
  }
  for (const node of life.guardians) await node.start();
  for (const node of life.guardians) await eventually(() => isActing(node));
  expect(await enrol('Ed')).toBe('COPIES_NEEDED');
  expect(await codeOf(() => ada.enrol())).toBe('ok');
});
