// Scripted lives in which phones race for an invite, die halfway, or are tapped twice (promises 6 and 10).
import { isDeepStrictEqual } from 'node:util';
import {
  checkInvite,
  checkUp,
  ClientError,
  dropEnrolment,
  type EnrolRequest,
  finishEnrolments,
  join,
  joinAndEnrol,
  openClaim,
  readState,
  resumeEnrolment,
} from '@wardkeep/client/internal';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import * as the from './commands/index.js';
import type { Life } from './life.js';
import type { Script } from './run-life.js';
import { on, script, type Step } from './script-steps.js';
import { Phone } from './world/phone.js';
import { skip, sleep } from './world/virtual-time.js';

const [TURN, STAGE, COMMIT] = ['/v1/enrolments/invite', '/v1/enrolments/stage', '/v1/enrolments/commit'];
const GRACE = { surname: 'Okello', givenNames: 'Grace', dateOfBirth: '1971-03-09' };
const PETER = { surname: 'Okello', givenNames: 'Peter', dateOfBirth: '1969-11-23' };
const WITHOUT_SPARE = { withoutSpare: true };
type Options = Partial<Pick<EnrolRequest, 'withoutSpare' | 'label'>>;

function expectThat(life: Life, what: string, found: unknown, expected: unknown): void {
  life.record('look-at', what);
  if (!isDeepStrictEqual(found, expected))
    life.fail('invites', `${what}: ${JSON.stringify(found)}, and not ${JSON.stringify(expected)}`);
}

/** `done`, or the code of the error. */
const outcomeOf = (call: Promise<unknown>): Promise<string> =>
  call.then(
    () => 'done',
    (error: unknown) => {
      if (error instanceof ClientError) return (error as ClientError).code;
      throw error;
    },
  );

function enrol({ context }: Phone, code: string, options: Options = {}, identity = GRACE) {
  const secret = { label: 'note', kind: 'note', bytes: SecretBytes.from(utf8('under the third tile')) };
  return joinAndEnrol(context, code, secret, identity, 'the boat we called Margit', options);
}

async function invite(life: Life, uses: number): Promise<string> {
  const { code } = await life.federation.up[0]!.operate('POST', '/invites', { uses });
  await life.settle();
  return code;
}

async function slip(life: Life, identity = GRACE): Promise<string> {
  const guardian = life.federation.up[0]!;
  const { rows } = await guardian.operate('POST', '/member-list', { members: [identity] });
  const { code } = await guardian.operate('POST', `/member-list/${rows[0].memberId}/slip`, {});
  await life.settle();
  return code;
}

/** How many keys, backups and unfinished enrolments a phone has. */
async function contentsOf({ context }: Phone): Promise<number[]> {
  const { owners, backups, enrolments } = await readState(context);
  return [owners.length, backups.length, enrolments.length];
}

async function expectHeld(life: Life, { context }: Phone, backups = 1): Promise<void> {
  const healthy = (await checkUp(context)).backups.map((backup) => backup.healthy);
  expectThat(life, 'guardians who hold her backups', healthy, Array(backups).fill(life.federation.up.length));
}

/** Each phone reaches the guardians in another order. */
async function race(life: Life, code: string, count: number, options: Options = {}) {
  const phones = Array.from({ length: count }, (_, at) => new Phone(life.federation, at));
  const outcomes = await Promise.all(phones.map((phone) => outcomeOf(enrol(phone, code, options))));
  await life.settle();
  return {
    outcomes: outcomes.toSorted(),
    phonesWith: (outcome: string) => phones.filter((_, at) => outcomes[at] === outcome),
  };
}

const times = (count: number, outcome: string): string[] => Array<string>(count).fill(outcome);

async function expectRace(life: Life, code: string, count: number, uses: number, options: Options = {}): Promise<void> {
  const { outcomes, phonesWith } = await race(life, code, count, options);
  expectThat(life, 'the race', outcomes, [...times(count - uses, 'INVITE_USED_UP'), ...times(uses, 'done')]);
  for (const phone of phonesWith('done')) await expectHeld(life, phone);
  for (const phone of phonesWith('INVITE_USED_UP')) expectThat(life, 'a loser has', await contentsOf(phone), [0, 0, 0]);
  await pass(6);
  await expectNext(life, code, 'INVITE_USED_UP', options);
}

async function expectNext(life: Life, code: string, outcome: string, options: Options = {}): Promise<Phone> {
  const phone = new Phone(life.federation);
  expectThat(life, 'the next phone', await outcomeOf(enrol(phone, code, options)), outcome);
  await life.settle();
  return phone;
}

async function pass(minutes: number): Promise<void> {
  skip(minutes * 60_000);
  await sleep(3000);
}

async function interrupted(life: Life, code: string, loses: Phone['loses'], phone = new Phone(life.federation)) {
  phone.loses = loses;
  expectThat(life, 'an interrupted phone', await outcomeOf(enrol(phone, code)), 'TOO_FEW_GUARDIANS');
  phone.loses = () => false;
  return phone;
}

const sixForThree =
  (options?: Options): Step =>
  async (life) =>
    expectRace(life, await invite(life, 3), 6, 3, options);

/** Her first phone dies. Her second must wait five minutes at most, and the first then gets nothing from the slip. */
const secondPhone = (loses: Phone['loses'], ofFirst: string): Step =>
  async function (life) {
    const code = await slip(life);
    const first = await interrupted(life, code, loses);
    await expectNext(life, code, 'INVITE_HELD');
    await pass(5);
    const second = new Phone(life.federation);
    await join(second.context, code);
    await checkInvite(second.context);
    await enrol(second, code);
    await expectHeld(life, second);
    expectThat(life, 'her first phone', await outcomeOf(resumeEnrolment(first.context)), ofFirst);
    if (ofFirst === 'ENROLMENT_OUTDATED') await dropEnrolment(first.context);
    expectThat(life, 'it has', await contentsOf(first), [1, 0, 0]);
    await pass(6);
    expectThat(life, 'its next attempt', await outcomeOf(enrol(first, code)), 'INVITE_USED_UP');
  };

export const INVITE_LIVES: Readonly<Record<string, Script>> = {
  'invite-race': script('3-of-4', sixForThree()),
  'invite-race-of-five-guardians': script('3-of-5', async (life) => expectRace(life, await invite(life, 2), 7, 2)),
  'invite-race-for-a-slip': script('2-of-3', async (life) => expectRace(life, await slip(life), 3, 1)),
  'invite-race-without-a-guardian': script('3-of-4', on('G1', the.goOffline), sixForThree(WITHOUT_SPARE)),
  'invite-race-after-an-absence': script('3-of-4', async (life) => {
    const code = await invite(life, 5);
    await on('G1', the.goOffline)(life);
    for (let enrolled = 0; enrolled < 2; enrolled++) await expectNext(life, code, 'done', WITHOUT_SPARE);
    await on('G1', the.comeBack)(life);
    await expectRace(life, code, 6, 3);
  }),
  'invite-race-waits-for-a-guardian': script('3-of-4', async (life) => {
    const code = await invite(life, 3);
    await on('G2', the.goOffline)(life);
    const { outcomes, phonesWith } = await race(life, code, 6);
    expectThat(life, 'the race', outcomes, [...times(3, 'INVITE_HELD'), ...times(3, 'TOO_FEW_GUARDIANS')]);
    await pass(60);
    // Those who wait for a guardian keep their uses while he is away.
    await expectNext(life, code, 'INVITE_HELD');
    await on('G2', the.comeBack)(life);
    for (const phone of phonesWith('TOO_FEW_GUARDIANS')) {
      await finishEnrolments(phone.context);
      await expectHeld(life, phone);
    }
    await expectNext(life, code, 'INVITE_USED_UP');
  }),
  'invite-split-by-phones-that-take-no-turn': script('3-of-4', async (life) => {
    const code = await invite(life, 1);
    for (const half of [0, 1])
      await interrupted(life, code, (path, at) => path === TURN || (path === STAGE && at % 2 === half));
    await pass(5);
    await expectRace(life, code, 2, 1);
  }),
  'slip-outlasts-a-phone-that-staged': script(
    '3-of-4',
    secondPhone((path, at) => path === STAGE && at > 1, 'INVITE_USED_UP'),
  ),
  'slip-outlasts-a-phone-with-all-receipts': script(
    '3-of-4',
    secondPhone((path) => path === COMMIT, 'ENROLMENT_OUTDATED'),
  ),
  'slip-outlasts-a-shared-phone': script('2-of-3', async (life) => {
    const [hers, his] = [await slip(life), await slip(life, PETER)];
    const shared = new Phone(life.federation);
    await enrol(shared, his, {}, PETER);
    await interrupted(life, hers, (path) => path === COMMIT, shared);
    await pass(5);
    await expectHeld(life, await expectNext(life, hers, 'done'));
    expectThat(life, 'her name on his phone', await outcomeOf(enrol(shared, hers)), 'INVITE_USED_UP');
    await expectHeld(life, shared);
  }),
  'slip-stays-with-a-commit-at-one-guardian': script('3-of-4', async (life) => {
    const code = await slip(life);
    const first = await interrupted(life, code, (path, at) => path === COMMIT && at > 0);
    await pass(6);
    await expectNext(life, code, 'INVITE_USED_UP');
    await resumeEnrolment(first.context);
    await expectHeld(life, first);
  }),
  'slip-admits-nobody-by-a-void-receipt': script('2-of-3', async (life) => {
    const code = await slip(life);
    const first = await interrupted(life, code, (path, at) => path === STAGE && at > 0);
    await pass(5);
    const second = await interrupted(life, code, (path, at) => path === STAGE && at > 0);
    // Its receipt from G1 is void, and G2 alone is no quorum.
    first.loses = (_, at) => at === 2;
    await outcomeOf(resumeEnrolment(first.context, undefined, WITHOUT_SPARE));
    first.loses = () => false;
    await outcomeOf(resumeEnrolment(first.context));
    await pass(6);
    await resumeEnrolment(second.context);
    await expectHeld(life, second);
    expectThat(life, 'backups of the first phone', (await contentsOf(first))[1], 0);
  }),
  'slip-admits-nobody-after-another-phone': script('3-of-5', async (life) => {
    const code = await slip(life);
    const first = await interrupted(life, code, (path, at) => path === STAGE && at > 2);
    await pass(5);
    const second = new Phone(life.federation);
    second.loses = (path, at) => path !== '/v1/federation' && at < 2;
    await enrol(second, code, WITHOUT_SPARE);
    await pass(60);
    await life.settle();
    // G1 and G2 now hold both versions, and only G3 knows that the first phone's receipt from him is void.
    first.loses = (path, at) => path === STAGE && at > 1;
    await outcomeOf(resumeEnrolment(first.context, undefined, WITHOUT_SPARE));
    for (const guardian of life.federation.up)
      expectThat(life, 'backups under the slip', (await guardian.operate('GET', '/members')).backups, 1);
  }),
  'slip-leaves-a-shared-phone-its-quota': script('2-of-3', async (life) => {
    const [hers, open] = [await slip(life), await invite(life, 1)];
    const shared = await interrupted(life, hers, (path) => path === COMMIT);
    await enrol(shared, open, {}, PETER);
    await pass(5);
    await expectNext(life, hers, 'done');
    expectThat(life, 'his next backup', await outcomeOf(enrol(shared, open, { label: 'other' }, PETER)), 'done');
  }),
  'double-taps': script('3-of-4', async (life) => {
    const phone = new Phone(life.federation);
    const code = await slip(life);
    const [first, second] = await Promise.all([
      enrol(phone, code),
      enrol(phone, code),
      enrol(phone, code, { label: 'other' }),
    ]);
    expectThat(life, 'the second tap', second, first);
    expectThat(life, 'the phone has', await contentsOf(phone), [1, 2, 0]);
    await interrupted(life, code, (path) => path === STAGE, phone);
    await Promise.all([resumeEnrolment(phone.context), resumeEnrolment(phone.context)]);
    await expectHeld(life, phone, 3);
    const other = new Phone(life.federation);
    await join(other.context, code);
    await Promise.all([1, 2].map(() => openClaim(other.context, { identity: { ...GRACE } })));
    expectThat(life, 'her claims', (await readState(other.context)).claims.length, 1);
  }),
  'two-processes-on-one-store': script('2-of-3', async (life) => {
    const code = await invite(life, 2);
    const phone = new Phone(life.federation);
    const twin = { context: { ...phone.context, store: { ...phone.context.store } } } as Phone;
    let last: Promise<unknown> = Promise.resolve();
    for (const { context } of [phone, twin])
      context.store.exclusively = (work) => (last = last.then(work, work)) as never;
    const outcomes = await Promise.all([phone, twin].map((each) => outcomeOf(enrol(each, code))));
    expectThat(life, 'the two', outcomes.toSorted(), ['STATE_BUSY', 'done']);
    expectThat(life, 'the store has', await contentsOf(phone), [1, 1, 0]);
    await expectNext(life, code, 'done');
  }),
};
