// Short lives in which a renewal follows an erasure, or is interrupted by a guardian's restore.
import { readState } from '@wardkeep/client/internal';
import { perform } from './commands/command.js';
import * as the from './commands/index.js';
import { interrupt, resume } from './commands/interrupt.js';
import { addVersion, draftVersion } from './commands/owner-key.js';
import { concludeClaims } from './random-life.js';
import type { Script } from './run-life.js';
import { enrol, on, QUORUM, script, terms, wait } from './script-steps.js';

/** Random lives undo a deletion only while the guardians must still keep the item. */
const renewErased: typeof the.undoDeletion = {
  ...the.undoDeletion,
  targets: ({ owners }) => owners.flatMap(({ items }) => items),
};

/** Guardians sign a receipt, and are restored from earlier share files before the owner resumes (promises 6 and 10). */
const renewAcrossRestore = (step: 'stage' | 'commit', count: number): typeof the.renew => ({
  ...the.renew,
  async run(life, item, chosen) {
    const restored = life.federation.guardians.slice(0, count);
    for (const guardian of restored) await guardian.saveShareFile();
    const draft = await draftVersion(life, item, chosen, false);
    item.owner.contacts.push(Date.now());
    await interrupt(life, { path: `/v1/enrolments/${step}`, reached: step === 'stage' ? restored : [] }, draft.send);
    for (const { name } of restored) await perform(life, the.restore, name, {});
    const result = await resume(life, item);
    if (result.missing.length > 0) life.fail('status', 'a restored guardian was not given its parts again');
    addVersion(life, item, draft, result);
    await life.settle();
  },
});

/** Only the guardian without a receipt responds. Its receipt completes the set, but the others may have lost their parts. */
const resumeWithoutQuorum: typeof the.renew = {
  ...the.renew,
  async run(life, item, chosen) {
    const { federation } = life;
    const reached = federation.guardians.slice(0, -1);
    const draft = await draftVersion(life, item, chosen, false);
    item.owner.contacts.push(Date.now());
    await interrupt(life, { path: '/v1/enrolments/stage', reached }, draft.send);
    for (const guardian of reached) await federation.takeOffline(guardian);
    await interrupt(life, null, () => resume(life, item));
    for (const guardian of reached) await federation.bringBack(guardian);
    for (const guardian of reached) await federation.untilCaughtUp(guardian);
    const { enrolments } = await life.onDevice(item.device, readState);
    if (enrolments[0]?.commit !== null) life.fail('status', 'the device signed a commit without a quorum');
    addVersion(life, item, draft, await resume(life, item));
    await life.settle();
  },
};

/** With G3 offline, the recovery needs the parts of the restored guardians. */
const resumedAfterRestore = (step: 'stage' | 'commit', count: number) =>
  script(
    '2-of-3',
    enrol('Ada'),
    on('Ada', renewAcrossRestore(step, count), terms()),
    on('G3', the.goOffline),
    on('Ada', the.claimAsOwner, QUORUM),
    concludeClaims,
  );

export const RENEWAL_LIVES: Readonly<Record<string, Script>> = {
  'erased-item-renewed-under-claim': script(
    '2-of-3',
    enrol('Ada'),
    on('Ada', the.remove),
    on('Ada', the.erase),
    on('Ada', the.claimAsOwner, QUORUM),
    wait(7),
    on('Ada', renewErased, terms()),
    concludeClaims,
  ),
  'staging-resumed-without-quorum': script('2-of-3', enrol('Ada'), on('Ada', resumeWithoutQuorum, terms())),
  'staging-resumed-after-restore': resumedAfterRestore('stage', 1),
  'staging-resumed-after-two-restores': resumedAfterRestore('stage', 2),
  'commit-resumed-after-two-restores': resumedAfterRestore('commit', 2),
};
