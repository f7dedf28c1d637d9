import { describe, expect, it } from '@jest/globals';
import type { BackupId, IdentityInput } from '@wardkeep/protocol/internal';
import { choiceOf, forHeirs, type HeirsChoice, heirsOf, togetherOf } from './heirs-choice.js';
import { ANNA, BEN, EVA, FEDERATION, itemOf, nameExecutors, NOW, ownedBy, plansWith, TOM } from './plans.fixture.js';

const items = [
  itemOf('seed', [BEN], { waitingSeconds: 99 }),
  itemOf('will', [BEN]),
  itemOf('house', [BEN, EVA], { together: 2 }),
].map((item) => ownedBy({ identity: ANNA }, item));
const plans = plansWith(...items);
const draft = (identity: IdentityInput, guardianIndex: number | null = null) => ({
  identity,
  digest: null,
  guardianIndex,
  contact: '',
  mail: '',
  language: 'en',
});
const people = (together: number, ...all: IdentityInput[]) =>
  choiceOf(
    all.map((each) => draft(each)),
    together,
    NOW,
  );
const person = (identity: IdentityInput): HeirsChoice => people(1, identity);

async function enrolled(choice: HeirsChoice, id?: string, identity = ANNA, reported = {}) {
  const fetchPolicy = async (backupId: string) => {
    const { policy } = items.find(({ backup }) => backup.backupId === backupId)!;
    return { ...policy, manifest: '', ...reported };
  };
  const client = { nameExecutors, fetchPolicy };
  const about = {
    federation: FEDERATION,
    backupId: id as BackupId | undefined,
    phrase: 'p',
    contact: '',
    language: 'en',
  };
  const { inheritance, plan } = await forHeirs(
    client,
    heirsOf(choice, { plans, backupId: id, owner: { identity }, now: NOW }),
    about,
    {},
  );
  return { ...inheritance?.policy, digests: plan?.executors.map(({ digest }) => digest), mail: plan?.owner.mail };
}

describe('when an owner chooses who inherits', () => {
  it('finds the plan of a person who is typed again, but not one that they share', () => {
    const planOf = (identity: IdentityInput) =>
      heirsOf(person(identity), { plans, backupId: undefined, now: NOW })?.plan;
    expect(planOf({ ...BEN, surname: 'SAMPLE' })).toBe(plans[0]);
    expect(planOf(EVA)).toBeNull();
  });

  it('gives a new item the people, conditions and warning address of its plan', async () => {
    const expected = { waitingSeconds: 99, digests: ['new Ben Otto'], mail: 'seed@example.org' };
    expect(await enrolled({ to: 'plan', plan: 'will' })).toMatchObject(expected);
  });

  it('gives a spouse a plan of his own, and never her warning address', async () => {
    expect(await enrolled(person(BEN), undefined, TOM)).not.toHaveProperty('waitingSeconds');
    for (const choice of [person(BEN), { to: 'plan', plan: 'seed' } as const])
      expect((await enrolled(choice, undefined, TOM)).mail).toBeNull();
  });

  it('keeps the conditions and digests of a renewed item', async () => {
    const { waitingSeconds, digests } = await enrolled({ to: 'plan', plan: 'seed' }, 'will');
    expect([waitingSeconds, digests]).toEqual([undefined, ['will Ben Otto']]);
  });

  it('moves an item to another plan with its own warning address', async () => {
    const expected = { together: 2, digests: ['will Ben Otto', 'new Eva'], mail: 'will@example.org' };
    expect(await enrolled({ to: 'plan', plan: 'house' }, 'will')).toMatchObject(expected);
  });

  it('lets a sole beneficiary claim alone', async () => {
    expect(await enrolled(person(EVA), 'house')).toMatchObject({ together: 1, digests: ['house Eva'] });
  });

  it('names several people in one backup, each of them once', async () => {
    expect(await enrolled(people(3, EVA, TOM, { ...EVA, givenNames: 'EVA' }))).toMatchObject({
      together: 2,
      digests: { length: 2 },
    });
    expect(await enrolled(people(1, EVA, TOM))).toMatchObject({ together: 1, executors: { length: 2 } });
    expect(people(1)).toEqual({ to: 'nobody' });
  });

  it('joins the plan of the same people in any order, with its rule, but not that of only some', async () => {
    expect(await enrolled(people(1, EVA, BEN))).toMatchObject({ together: 2, mail: 'house@example.org' });
    expect(heirsOf(people(1, EVA, BEN, TOM), { plans, backupId: undefined, now: NOW })?.plan).toBeNull();
  });

  it('keeps her demand that they claim together when their plan has none', () => {
    const known = { plans: plansWith(itemOf('car', [BEN, EVA])), backupId: undefined, now: NOW };
    expect(togetherOf(heirsOf(people(2, BEN, EVA), known)!)).toBe(2);
  });

  it('remembers that demand while one of the two is being replaced', () => {
    expect(people(2, EVA)).toMatchObject({ together: 2 });
    expect(togetherOf(heirsOf(people(2, EVA), { plans, backupId: undefined, now: NOW })!)).toBe(1);
  });

  it('keeps the digest and conditions of the first beneficiary when a renewal adds another', async () => {
    expect(await enrolled(people(1, BEN, TOM), 'seed')).toMatchObject({
      waitingSeconds: 99,
      digests: ['seed Ben Otto', 'new Tom'],
    });
  });

  it('removes the people together with the inheritance path', async () => {
    expect(await enrolled({ to: 'nobody' }, 'seed')).toEqual({ digests: [], mail: 'seed@example.org' });
  });
});

it('gives a new item nothing from a plan whose conditions she has yet to choose', async () => {
  const choice = { to: 'plan', plan: items[0]!.backup.backupId } as const;
  await expect(enrolled(choice, undefined, ANNA, { hasConditionsToChoose: true })).rejects.toThrow(
    'choose yours first',
  );
});

describe('when an imported item with a side key names the same heir', () => {
  const item = itemOf('imported', [BEN]);
  const imported = { ...item, backup: { ...item.backup, committedAt: -1, hasSideKey: true as const } };
  const templateFrom = (...all: typeof items) =>
    heirsOf(person(BEN), { plans: plansWith(...all), backupId: undefined, now: NOW })?.plan?.items[0].backup.backupId;

  it("copies the details of the device's own item, although the imported one is older", () => {
    expect(templateFrom(imported, itemOf('seed', [BEN]))).toBe('seed');
  });

  it('joins no plan that only imported items have', () => {
    expect([templateFrom(item), templateFrom(imported)]).toEqual(['imported', undefined]);
  });
});
