// What the commands have in common that are signed with an owner key, by the owner or by a thief.
import { enrol, type EnrolmentResult, nameExecutors, rotate } from '@wardkeep/client/internal';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { DEFAULT_INHERITANCE, EMPTY_PLAN } from '@wardkeep/protocol/internal';
import fc from 'fast-check';
import type { Life } from '../life.js';
import { type Act, DAY, type Policy } from '../oracle/history.js';
import { overridesOf } from '../oracle/keys.js';
import {
  EXECUTORS,
  identityOf,
  isThere,
  mailPrefixOf,
  newestOf,
  type RealItem,
  type RealVersion,
  THIEF,
} from '../people.js';

/** An owner's requested conditions. All but the delay concern heirs, and are ignored without a will. Null is the default. */
export const TERMS = fc.record({
  delayDays: fc.constantFrom<number | null>(null, null, 1, 3, 20),
  executors: fc.constantFrom<readonly string[]>(EXECUTORS, EXECUTORS, ['Eva'], ['Eva'], ['Finn']),
  waitingDays: fc.constantFrom<number | null>(null, null, 7, 30, 60),
  silenceDays: fc.constantFrom<number>(0, 0, 60, 180),
  lockYears: fc.constantFrom<number>(0, 0, 0, 0, 1, 5),
});
export type Terms = typeof TERMS extends fc.Arbitrary<infer T> ? T : never;

/** When the newest version was deleted. */
export const deletedAt = (item: RealItem): number | null =>
  item.deletions.find(({ at }) => at > newestOf(item).at)?.at ?? null;

/** Items whose key is in somebody's hands and surely has its rights. */
export function heldItems(life: Life): RealItem[] {
  return life.items.filter((item) => {
    const overrides = (['recovery', 'inheritance'] as const).flatMap((kind) =>
      overridesOf(life.situationOf(item.owner), item, kind),
    );
    const isOverridden = overrides.some(({ key, earliest }) => key === item.device.key && earliest < Date.now());
    return item.device.holder !== 'nobody' && !isOverridden;
  });
}

/** Those of them that are neither deleted nor lost. */
export const activeItems = (life: Life): RealItem[] => heldItems(life).filter(isThere);

/** A guardian keeps at most eight versions of a backup (docs/reference/limits.md), and failed renewals take some. */
export const canRenew = (life: Life, { versions }: RealItem): boolean =>
  life.federation.canEnrol && versions.filter(({ isErased }) => !isErased).length < 5;

export const actOf = ({ device }: RealItem): Act => ({
  at: Date.now(),
  key: device.key,
  isByThief: device.holder === 'thief',
});

/** The same conditions for the oracle and for the client. A thief names himself, and drops every lock. */
export async function draftPolicy(life: Life, item: RealItem, terms: Terms, withWill: boolean) {
  const { owner } = item;
  const isThief = item.device.holder === 'thief';
  const { delayDays, waitingDays } = terms;
  const executors = isThief ? [THIEF] : terms.executors;
  const silenceDays = isThief ? 0 : terms.silenceDays;
  const notBefore = isThief || terms.lockYears === 0 ? 0 : Date.now() + terms.lockYears * 365 * DAY;
  const mail = `${mailPrefixOf(item)}${item.policies.length + 1}@example.org`;
  const will = withWill ? { executors, waitingDays, silenceDays, notBefore } : null;
  const policy: Policy = { ...actOf(item), delayDays, will, mail };

  const people = (withWill ? executors : []).map((name) => ({ identity: identityOf(name) }));
  const before = { ...EMPTY_PLAN, executors: owner.executors };
  const { named, told } = await life.onDevice(item.device, (device) => nameExecutors(device, people, { before }));
  owner.executors = [...owner.executors.filter((old) => told.every(({ digest }) => digest !== old.digest)), ...told];
  const inheritance = {
    ...DEFAULT_INHERITANCE,
    executors: named,
    ...(waitingDays !== null && { waitingSeconds: waitingDays * 86_400 }),
    silenceSeconds: silenceDays * 86_400,
    notBefore: notBefore === 0 ? null : notBefore,
  };
  return {
    policy,
    paths: {
      recovery: { ...(delayDays !== null && { delaySeconds: delayDays * 86_400 }), heirs: false as const },
      ...(withWill && { inheritance }),
    },
    plan: { ...EMPTY_PLAN, owner: { ...EMPTY_PLAN.owner, mail }, executors: told, instruction: mail },
  };
}

type Content = Pick<RealVersion, 'policy' | 'secret' | 'phrases'>;

const nextName = ({ name, versions }: RealItem): string => `${name} version ${versions.length + 1}`;

/** Prepares the first or the next version, with a new secret and new phrases. */
export async function draftVersion(life: Life, item: RealItem, terms: Terms, withWill: boolean) {
  const name = nextName(item);
  const phrases = { recovery: `the blue boat of ${name}`, inheritance: `a red kite over ${name}` };
  const secret = `the secret of ${name}`;
  const { policy, paths, plan } = await draftPolicy(life, item, terms, withWill);
  const isEverybodyUp = life.reshare === null && life.federation.up.length === life.federation.history.n;
  const send = () =>
    life.onDevice(item.device, (device) => {
      const request = {
        identity: identityOf(item.owner.name),
        memorable: phrases.recovery,
        secrets: [{ label: 'wallet', kind: 'text', bytes: SecretBytes.from(utf8(secret)) }],
        policy: paths.recovery,
        inheritance: withWill ? { phrase: phrases.inheritance, policy: paths.inheritance } : null,
        plan,
        ...(!isEverybodyUp && { minReceipts: 'fewest' as const }),
      };
      return item.backupId === null ? enrol(device, request) : rotate(device, { ...request, backupId: item.backupId });
    });
  return { policy, secret, phrases, send };
}

/** Tells the oracle of a committed version. */
export function addVersion(
  life: Life,
  item: RealItem,
  { policy, secret, phrases }: Content,
  { backupId, manifestId }: EnrolmentResult,
): void {
  const absent = life.federation.guardians.filter(({ isUp }) => !isUp);
  const { at, key, isByThief } = policy;
  item.backupId = backupId;
  item.policies.push(policy);
  item.versions.push({
    ...{ at, key, isByThief, policy, item, name: nextName(item), manifestId, secret, phrases },
    ...{ wrongGuesses: { recovery: 0, inheritance: 0 }, isErased: false, isLost: false, overdueOn: new Map() },
    damagedOn: new Map(absent.map((guardian) => [guardian, Date.now()])),
  });
}

export async function enrolVersion(life: Life, item: RealItem, terms: Terms, withWill: boolean): Promise<void> {
  const draft = await draftVersion(life, item, terms, withWill);
  addVersion(life, item, draft, await draft.send());
  await life.settle();
}
