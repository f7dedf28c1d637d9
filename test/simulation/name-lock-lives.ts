// Scripted lives of a member whose backup is locked by her name alone.
import assert from 'node:assert/strict';
import type { Voters } from './commands/approve.js';
import { stateOtherNumber } from './commands/backup-match.js';
import { enrolItem, type NewItem, newOwner } from './commands/enrol.js';
import * as the from './commands/index.js';
import { openLookalikes, vetoAsPlanter } from './commands/lookalikes.js';
import type { Terms } from './commands/owner-key.js';
import type { Ground } from './oracle/history.js';
import { STRANGER } from './people.js';
import { concludeClaims } from './random-life.js';
import type { Script } from './run-life.js';
import { inherit, on, opened, QUORUM, replace, script, type Step, terms, wait } from './script-steps.js';

/** She has made no plan, so an appointed executor may claim. */
const BY_NAME: NewItem = { terms: terms(), withWill: true, form: 'unplanned', isByName: true };
const FOR_EVA: NewItem = { ...BY_NAME, form: 'no-phrase' };
const WITH_SENTENCE: NewItem = { ...BY_NAME, isByName: false };
const WILL: NewItem = { terms: terms(), withWill: true, form: 'will' };

const enrol = (item = BY_NAME) => [on('Ada', the.enrol, item), wait(1)];
const by = (ground: Ground): Voters => ({ ...QUORUM, ground });
const claim = (ground: Ground) => on('Ada', the.claimAsOwner, by(ground));
const claimAsExecutor = (ground: Ground) =>
  on('Ada', the.claimAsHeir, { claimant: STRANGER, isPrepared: true, voters: by(ground) });
const plant = (hasHerNumber: boolean, hasHeir = false) => on('Ada', the.plantByName, { hasHerNumber, hasHeir });
const losePhone = on('Ada', the.loseDevice);
const stealPhone = on('Ada', the.stealDevice);
const die = on('Ada', the.die);
const update = on('Ada', the.updateUnattended);
const renew = (changes?: Partial<Terms>) => on('Ada', the.renew, terms(changes));

/** She is a member, but has no backup yet. */
const join: Step = async (life) => void life.owners.push(newOwner(life, 'Ada'));
const enrolFirst: Step = (life) => enrolItem(life, life.owners[0]!, BY_NAME);
/** She backs up a new seed on the phone with which she claimed. */
const enrolNewSeed: Step = async (life) => {
  const [owner] = life.owners;
  owner!.device = owner!.claims.at(-1)!.device;
  await enrolItem(life, owner!, BY_NAME);
};

/** How many of her own items came with a doubt. */
const doubted =
  (count: number): Step =>
  async ({ owners }) =>
    assert.equal(owners[0]!.items.filter(({ isEmptied }) => isEmptied).length, count);
const versions =
  (count: number): Step =>
  async ({ items }) =>
    assert.equal(items[0]!.versions.length, count);
const takenWills =
  (count: number): Step =>
  async ({ owners }) =>
    assert.equal(owners[0]!.claims.flatMap((each) => each.takenWills).length, count);

const life = (...steps: (Step | Step[])[]): Script => script('2-of-3', ...steps.flat());

/** A thief replaces her seed by his own, and she claims with her kit. */
const replacedByThief = (item: NewItem, changes: Partial<Terms>) =>
  life(enrol(item), stealPhone, wait(1), renew(changes), wait(8), claim('kit'), wait(8), wait(8), opened([]));

export const NAME_LOCK_LIVES: Readonly<Record<string, Script>> = {
  'name-lock-waits-a-week': life(
    enrol(),
    losePhone,
    claim('kit'),
    wait(2),
    wait(2),
    concludeClaims,
    opened([1]),
    doubted(0),
  ),
  'name-lock-with-a-longer-wait': life(
    enrol({ ...BY_NAME, terms: terms({ delayDays: 20 }) }),
    losePhone,
    claim('kit'),
    on('Ada', the.viewClaim),
  ),
  'name-lock-on-her-number-alone': life(enrol(), losePhone, claim('contact'), concludeClaims, opened([1]), doubted(1)),
  'name-lock-lost-again-while-waiting': life(
    enrol(),
    losePhone,
    claim('kit'),
    wait(3),
    claim('kit'),
    wait(5),
    concludeClaims,
    opened([], [1]),
  ),
  'name-lock-matched-late': life(
    enrol(),
    losePhone,
    on('Ada', the.claimAsOwner, { ...by('member'), isMatchPutOff: true }),
    wait(8),
    on('Ada', the.matchBackups),
    wait(2),
    replace(2),
    concludeClaims,
    opened([1]),
    doubted(0),
  ),
  'name-lock-without-a-plan': life(enrol(), die, claimAsExecutor('member'), wait(8), concludeClaims, opened([1])),
  'name-lock-with-an-heir': life(enrol(FOR_EVA), die, inherit('Ada'), wait(8), concludeClaims, opened([1])),
  'namesake-alive': life(
    enrol(),
    on('Ada', the.claimAsNamesake, by('contact')),
    on('Ada', stateOtherNumber),
    wait(8),
    wait(8),
    opened([]),
  ),
  'namesake-with-her-own-backup': life(
    enrol(),
    on('Ada', the.enrolNamesake),
    on('Ada', the.claimAsNamesake, by('contact')),
    wait(8),
    losePhone,
    claim('kit'),
    concludeClaims,
    opened([], [1]),
    doubted(0),
    on("Ada's claim 1", openLookalikes),
  ),
  'namesake-dead': life(
    enrol(),
    on('Ada', the.addItem, FOR_EVA),
    on('Ada', the.enrolNamesake),
    wait(1),
    on('Ada', the.claimForDeadNamesake, by('member')),
    wait(65),
    opened([]),
    on('Ada', openLookalikes),
  ),
  'planted-with-his-number': life(
    enrol(),
    plant(false),
    losePhone,
    claim('kit'),
    concludeClaims,
    opened([1]),
    doubted(0),
  ),
  'planted-after-her-own': life(
    enrol(),
    plant(true),
    losePhone,
    claim('contact'),
    concludeClaims,
    opened([1]),
    doubted(1),
    on('Ada', openLookalikes),
  ),
  'planted-before-her-own': life(
    join,
    plant(true),
    wait(1),
    enrolFirst,
    wait(1),
    losePhone,
    claim('member'),
    on('Ada', vetoAsPlanter),
    concludeClaims,
    opened([1]),
  ),
  'planted-when-she-has-none': life(
    join,
    plant(true, true),
    wait(1),
    claim('contact'),
    wait(8),
    on('Ada', openLookalikes),
    enrolNewSeed,
    wait(40),
    losePhone,
    claim('kit'),
    on("Ada's claim 2", vetoAsPlanter),
    concludeClaims,
    opened([], [1]),
  ),
  'planter-as-heir': life(
    enrol(),
    plant(true, true),
    die,
    on('Ada', the.claimAsPlanter, QUORUM),
    claimAsExecutor('contact'),
    wait(35),
    concludeClaims,
    opened([], [1]),
  ),
  'thief-replaces-name-lock': replacedByThief(BY_NAME, { keepsNumber: true }),
  'thief-replaces-name-lock-and-number': replacedByThief(BY_NAME, {}),
  'thief-renames-name-lock': life(
    enrol(),
    stealPhone,
    wait(1),
    on('Ada', the.rename, terms()),
    wait(8),
    claim('kit'),
    wait(1),
    wait(8),
    opened([]),
  ),
  'thief-changes-her-number-long-before-her-claim': life(
    enrol(),
    stealPhone,
    wait(1),
    on('Ada', the.changePlan, terms()),
    wait(130),
    claim('kit'),
    concludeClaims,
    opened([1]),
    doubted(0),
    async ({ items }) => assert.equal(items[0]!.policies.at(-1)!.mail, items[0]!.policies[0]!.mail),
  ),
  'thief-drops-her-sentence': replacedByThief(WITH_SENTENCE, { isByName: true }),
  'thief-replaces-name-lock-after-the-meeting': life(
    enrol(),
    claim('kit'),
    wait(1),
    stealPhone,
    renew(),
    wait(8),
    opened([]),
  ),
  'sentence-dropped': life(
    enrol(WITH_SENTENCE),
    on('Ada', the.dropSentence, terms()),
    on('Ada', the.claimAsNamesake, QUORUM),
    wait(2),
    wait(8),
    losePhone,
    claim('kit'),
    concludeClaims,
    opened([], [1]),
  ),
  'sentence-dropped-before-her-death': life(
    enrol(WITH_SENTENCE),
    on('Ada', the.dropSentence, terms()),
    die,
    claimAsExecutor('kit'),
    wait(65),
    on("Ada's claim 1", the.withdrawClaim),
    claimAsExecutor('kit'),
    concludeClaims,
    opened([], [1]),
  ),
  'sentence-added': life(
    enrol(),
    on('Ada', the.addSentence, terms()),
    wait(8),
    on('Ada', the.claimAsNamesake, QUORUM),
    losePhone,
    on('Ada', the.claimAsOwner, { ...QUORUM, isMatchPutOff: true }),
    concludeClaims,
    opened([], [1]),
    doubted(0),
  ),
  'name-lock-proves-no-will': life(
    enrol(),
    on('Ada', the.addItem, WILL),
    losePhone,
    claim('kit'),
    wait(8),
    on('Ada', the.recover, { isDefault: true, isAll: true }),
    opened([1]),
    wait(31),
    on('Ada', the.checkUp),
    takenWills(0),
  ),
  'dead-wallet-and-death-notice': life(
    enrol(),
    die,
    update,
    versions(2),
    wait(1),
    on('Ada', the.reportDeath),
    update,
    wait(2),
    update,
  ),
  'dead-wallet-and-silence': life(
    enrol({ ...FOR_EVA, terms: terms({ silenceDays: 180 }) }),
    die,
    wait(95),
    update,
    wait(95),
    update,
    versions(3),
    inherit('Ada'),
    wait(35),
    concludeClaims,
    opened([1]),
  ),
  'dead-wallet-during-a-claim': life(
    enrol(),
    die,
    wait(8),
    update,
    claimAsExecutor('kit'),
    wait(35),
    update,
    versions(2),
    concludeClaims,
    opened([1]),
  ),
};
