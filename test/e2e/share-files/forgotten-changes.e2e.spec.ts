// @tier full
import { afterAll, expect, it } from '@jest/globals';
import { changePolicy, checkUp, checkWallets, deleteBackup, fetchPolicy } from '@wardkeep/client/internal';
import { EMPTY_PLAN } from '@wardkeep/protocol/internal';
import { enrolPerson, type Person } from '../support/claims/index.js';
import { forgetInFire } from '../support/forget-in-fire.js';
import { RunningFederation } from '../harness/index.js';
import { agreeAll, untilStage } from '../harness/reshares.js';

let federation: RunningFederation;
afterAll(() => federation?.close());

const remove = ({ device, backupId }: Person) => deleteBackup(device, backupId);
async function tighten({ device, backupId }: Person): Promise<void> {
  const { paths, plan } = await fetchPolicy(device, backupId);
  const recovery = { ...paths.recovery, delaySeconds: 60 * 24 * 3600 };
  await changePolicy(device, { backupId, paths: { ...paths, recovery }, plan: plan ?? EMPTY_PLAN });
}

it('a check-up reports the changes that a fire forgot, also after a reshare, until their owners repeat them', async () => {
  federation = await RunningFederation.found({ inProcess: true, guardians: 3 });
  const nodes = [1, 2, 3].map((index) => federation.at(index));
  const people: Person[] = [];
  while (people.length < 4) people.push(await enrolPerson(federation));
  const change = (from: number) => Promise.all([tighten(people[from]!), remove(people[from + 1]!)]);
  const forgotten = () =>
    Promise.all(people.map(async ({ device }) => (await checkUp(device)).backups[0]!.hasForgottenChange === true));
  await change(0);
  await forgetInFire(federation, () => change(2));
  expect(await forgotten()).toEqual([false, false, true, true]);

  for (const node of nodes) await node.post('/admin/v1/afresh');
  await untilStage(nodes, await agreeAll(nodes, { reason: 'routine' }), 'done');
  expect(await forgotten()).toEqual([false, false, true, true]);

  expect(await checkWallets(people[3]!.device, [])).toContainEqual(expect.objectContaining({ type: 'forgotten' }));

  await change(2);
  expect(await forgotten()).toEqual([false, false, false, false]);
}, 300_000);
