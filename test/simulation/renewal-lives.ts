// Short lives in which a renewal follows an erasure, or is interrupted by a guardian's restore.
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
    wait(8),
    on('Ada', the.claimAsOwner, QUORUM),
    wait(7),
    on('Ada', renewErased, terms()),
    concludeClaims,
  ),
  'staging-resumed-after-restore': resumedAfterRestore('stage', 1),
  'staging-resumed-after-two-restores': resumedAfterRestore('stage', 2),
  'commit-resumed-after-two-restores': resumedAfterRestore('commit', 2),
};
