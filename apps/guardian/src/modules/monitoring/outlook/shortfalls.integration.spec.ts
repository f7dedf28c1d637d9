// @tier ci
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import type { OutlookResponse } from '@wardkeep/operator';
import { findFreePort } from '@wardkeep/testing/free-ports';
import { downloadFrom, showing } from '../../../testing/downloads.fixture.js';
import { type MailServer, startMailServer } from '../../../testing/mail-server.js';
import type { FederationNode } from '../../../testing/test-federation.js';
import { Database } from '../../../platform/database/index.js';
import { MailFailureRepository } from '../../notifications/mail/mail-failure.repository.js';
import { Lifetime } from '../../reshare/lifetime.fixture.js';
import { Owner } from '../../reshare/owners.fixture.js';
import { exchange } from '../../share-files/survival/survival.fixture.js';

const life = new Lifetime({ awaitsCopies: true });
let [first, second, third] = [] as unknown as [FederationNode, FederationNode, FederationNode];
let smtp: MailServer | undefined;

const shortfallsAt = async (node: FederationNode) =>
  (await node.admin<OutlookResponse>('GET', '/outlook')).outlook?.shortfalls;

async function keepDownload(node: FederationNode): Promise<void> {
  await node.admin('PUT', '/share-file/checked', showing(await downloadFrom(node)));
  await exchange(life.guardians);
}

beforeAll(async () => {
  await life.found();
  [first, second, third] = life.guardians as [FederationNode, FederationNode, FederationNode];
  for (const node of life.guardians) await node.admin('PUT', '/mail', { settings: null });
});
afterAll(async () => {
  await life.stop();
  await smtp?.stop();
});

it('tells every guardian that nobody can send mail, until one of them can', async () => {
  expect(await shortfallsAt(third)).toEqual(['no-mail', 'no-first-copies']);
  const port = await findFreePort();
  smtp = await startMailServer(port, '');
  const settings = { host: '127.0.0.1', port, security: 'none', user: '', from: 'node@example.org' };
  await first.admin('PUT', '/mail', { settings });
  for (const node of [first, third]) expect(await shortfallsAt(node)).toEqual(['no-first-copies']);
});

it('does not count a guardian whose mail login fails', async () => {
  const failures = first.get(MailFailureRepository);
  await first.get(Database).write((tx) => failures.saveError(tx, 'login', '535 wrong password'));
  for (const node of [first, third]) expect(await shortfallsAt(node)).toContain('no-mail');
  await first.get(Database).write((tx) => failures.clearErrors(tx));
});

it('says that no backup is in a copy while t copies predate the first backup', async () => {
  for (const node of [first, second]) await keepDownload(node);
  expect(await shortfallsAt(third)).toEqual([]);
  await new Owner(life, 'Ada').enrol();
  expect(await shortfallsAt(third)).toEqual(['nothing-copied']);
  life.clock.shift += 3_600_000;
  await keepDownload(first);
  expect(await shortfallsAt(third)).toEqual(['nothing-copied']);
  await keepDownload(second);
  expect(await shortfallsAt(third)).toEqual([]);
});
