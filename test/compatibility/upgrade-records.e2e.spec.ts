// @tier full
// The settings and records that no frozen set holds, as the nodes of the newest frozen release write them.
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it, jest } from '@jest/globals';
import { checkUp, deleteBackup, enrol, nameExecutors, openClaim, recover } from '@wardkeep/client/internal';
import type { ClientContext } from '@wardkeep/client/internal';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { DEFAULT_INHERITANCE, EMPTY_PLAN } from '@wardkeep/protocol/internal';
import { findFreePort } from '@wardkeep/testing/free-ports';
import { callConsole, RunningFederation, waitFor } from '../e2e/harness/index.js';
import {
  approveHeirs,
  claimAs,
  enrolPerson,
  matchHeirs,
  newIdentity,
  SharedTime,
  textOf,
  untilMissing,
  untilReplicated,
  type Person,
} from '../e2e/support/claims/index.js';
import { MailInbox } from '../e2e/support/mail-inbox.js';
import { buildCommit } from './build-commit.js';
import { guardianOf } from './programs.js';
import { listReleases } from './release-set.js';

jest.setTimeout(600_000);

const WILL = 'The house goes to Bruno.';
const secrets = () => [{ label: 'will', kind: 'file', bytes: SecretBytes.from(utf8(WILL)) }];
const [dead, bruno, living] = [newIdentity(), newIdentity(), newIdentity()];
let federation: RunningFederation;
let time: SharedTime;
let inbox: MailInbox;
let heir: ClientContext;
let willId: string;
let deleter: Person;
let before: Awaited<ReturnType<typeof readRecords>>;

async function readRecords() {
  const get = (path: string) => federation.at(1).get(`/admin/v1/${path}`);
  return {
    mail: (await get('mail')).settings,
    ntfy: (await get('ntfy')).settings,
    webhook: (await get('webhook')).url,
    notice: (await get('death-notices')).notices[0],
    deletedFrom: (await checkUp(deleter.device)).backups[0]!.deletedFrom,
    waitEndsAt: (await untilMissing(heir, willId, 'DELAY_NOT_OVER')).at,
  };
}

beforeAll(async () => {
  const program = guardianOf(await buildCommit(listReleases().at(-1)!.commit));
  federation = await RunningFederation.found({ guardians: 3, program });
  time = new SharedTime(federation);
  const first = federation.at(1);
  inbox = await MailInbox.start();
  await inbox.serve(first);
  const [socket, url] = [
    join(first.folder, 'node.sock'),
    `http://127.0.0.1:${await findFreePort()}/a-topic-for-these-tests`,
  ];
  await callConsole(socket, 'PUT', '/admin/v1/webhook', { url });
  await callConsole(socket, 'PUT', '/admin/v1/ntfy', { settings: { url, language: 'es' } });

  const plan = { ...EMPTY_PLAN, owner: { ...EMPTY_PLAN.owner, mail: 'living@example.org' } };
  await enrol(await time.device(), { identity: living, memorable: 'the blue boat at Arosa', secrets: secrets(), plan });
  deleter = await enrolPerson(federation, { device: await time.device() });
  const laptop = await time.device();
  await laptop.store.save((await deleter.device.store.load())!);
  await deleteBackup(laptop, deleter.backupId);

  const phone = await time.device();
  const { named, told } = await nameExecutors(phone, [{ identity: bruno }]);
  const will = await enrol(phone, {
    identity: dead,
    memorable: null,
    secrets: secrets(),
    inheritance: { phrase: null, policy: { ...DEFAULT_INHERITANCE, executors: named } },
    plan: { ...EMPTY_PLAN, executors: told },
  });
  willId = will.backupId;
  await time.pass(2 * 86_400_000);
  await first.post('/admin/v1/death-notices', { identity: dead });
  heir = await time.device();
  const { claimId } = await openClaim(heir, { identity: dead, heir: { identity: bruno } });
  const diedOn = new Date(time.clock.now()).toISOString().slice(0, 10);
  await approveHeirs(federation, [1, 2], { claimId, dead, heir: bruno, diedOn });
  await matchHeirs(federation, [1, 2], claimId, [willId]);
  await untilReplicated(federation);
  before = await readRecords();

  for (const node of federation.nodes) {
    node.plan = { ...node.plan, program: undefined };
    await node.restart();
    await node.untilReady();
  }
});
afterAll(async () => {
  await federation?.close();
  await inbox?.close();
});

it("keeps the channels, a death notice, a deletion and the end of an heir's wait through an upgrade", async () => {
  expect(Object.entries(before).filter(([, value]) => !value)).toEqual([]);
  expect(await readRecords()).toMatchObject(before);
});

it('warns an owner at her stored address, through the stored mail server', async () => {
  await claimAs(federation, living, { device: await time.device(), approvedBy: [1, 2] });
  await waitFor('the warning', () => inbox.warned().length > 0);
  expect(inbox.warned()).toContain('living@example.org');
});

it('gives the will to the heir whose claim the earlier release approved', async () => {
  await time.pass(before.waitEndsAt! - time.clock.now() + 60_000);
  await untilMissing(heir, willId, null);
  expect(textOf((await recover(heir, {})).secrets)).toBe(WILL);
});
