// @tier full
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { fileStore } from '@wardkeep/client/node';
import { mkdirSync, writeFileSync } from 'node:fs';
import { claimAs, enrolPerson, joinedDevice, untilApproved } from '../support/claims/index.js';
import { RunningFederation } from '../harness/index.js';
import { wardkeepText } from '../support/wardkeep.js';

let federation: RunningFederation;
beforeAll(async () => {
  federation = await RunningFederation.found({ inProcess: true, guardians: 3 });
});
afterAll(() => federation?.close());

it("counts the laptop's items on the command line, and reminds her until the same claim has restored them", async () => {
  const phone = await enrolPerson(federation);
  const laptop = await enrolPerson(federation, { identity: phone.identity });
  await enrolPerson(federation, laptop);
  const [state, out, text] = [
    federation.world.path('state'),
    federation.world.path('out'),
    federation.world.path('text'),
  ];
  mkdirSync(out);
  writeFileSync(text, phone.memorable);
  const store = await fileStore(state);
  const device = await joinedDevice(federation, { store });
  await untilApproved(
    federation,
    await claimAs(federation, phone.identity, { device, approvedBy: [1, 2] }),
    [1, 2, 3],
    2,
  );
  await store.release();
  const run = async (...args: string[]): Promise<string> => {
    const result = await wardkeepText([...args, '--state', state]);
    expect(result).toMatchObject({ code: 0 });
    return result.stdout;
  };
  const restore = (id: string) =>
    run('claim', 'recover', '--all', `--backup=${id}`, '--memorable-file', text, '--out', out);
  expect(await restore(phone.backupId)).toMatch(/1 of 3 restored\.\n.*Are these yours too\?/);
  expect(await run('check-up')).toContain('may be yours, and are not restored: 2.');
  expect(await restore(laptop.backupId)).toContain('3 of 3 restored.\nThe lost device is locked out');
  expect(await run('check-up')).not.toContain('not restored');
});
