// What the commands have in common that are signed with an owner key, by the owner or by a thief.
import { commitRenewal, enrol, type EnrolmentResult, nameExecutors } from '@wardkeep/client/internal';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { DEFAULT_INHERITANCE, EMPTY_PLAN } from '@wardkeep/protocol/internal';
import * as fc from 'fast-check';
import { checkVersionSuite } from '../invariants/suites.js';
import type { Life } from '../life.js';
import { type Act, DAY, type Policy, type Will } from '../oracle/history.js';
import {
  ALIAS,
  EXECUTORS,
  identityOf,
  enrolledNameOf,
  isThere,
  mailPrefixOf,
  mayLackSentence,
  numberOf,
  newestOf,
  type RealItem,
  type RealVersion,
  THIEF,
  heirsAddressOf,
} from '../people.js';
import { chooseIfAsked } from './choose.js';

/** An owner's requested conditions. All but the delay concern heirs, and are ignored without a will. Null is the default. */
export const TERMS = fc.record({
  delayDays: fc.constantFrom<number | null>(null, null, 1, 3, 20),
  executors: fc.constantFrom<readonly string[]>(EXECUTORS, EXECUTORS, ['Eva'], ['Eva'], ['Eva'], ['Finn'], []),
  waitingDays: fc.constantFrom<number | null>(null, null, 7, 30, 60),
  silenceDays: fc.constantFrom<number>(0, 0, 60, 180),
  lockYears: fc.constantFrom<number>(0, 0, 0, 0, 0, 0, 0, 0, 1, 5),
  clause: fc.constantFrom('none', 'none', 'none', 'together', 'together', 'no-stand-in', 'guardian'),
});
export type Terms = (typeof TERMS extends fc.Arbitrary<infer T> ? T : never) & {
  /** Memorable information that several items share. By default each version has its own. */
  readonly memorable?: string;
  /** An address that several items share. By default each policy has its own. */
  readonly mail?: string;
  /** Whether the version gets a name that the owner does not know. */
  readonly isRenamed?: boolean;
  /** Whether the version has no sentence. By default a renewal keeps the lock. */
  readonly isByName?: boolean;
  /** Whether a thief leaves her number in the plan. By default he enters his own. */
  readonly keepsNumber?: boolean;
  /** Whether she agrees to a new item without a spare. */
  readonly withoutSpare?: boolean;
};

export const NO_CONDITIONS: Will = {
  executors: [],
  waitingDays: null,
  silenceDays: 0,
  notBefore: 0,
  together: 1,
  allowsStandIn: true,
  guardian: null,
};

/** When the newest version was deleted. */
export const deletedAt = (item: RealItem): number | null =>
  item.deletions.find(({ at }) => at > newestOf(item).at)?.at ?? null;

/** Items whose key is in somebody's hands while the owner lives. `test/theft` covers what a key signs after her death. */
export const heldItems = (life: Life): RealItem[] =>
  life.items.filter(
    ({ owner, device, isEmptied }) => owner.diedAt === null && device.holder !== 'nobody' && !isEmptied,
  );

/** Those of them that are neither deleted nor lost. */
export const activeItems = (life: Life): RealItem[] => heldItems(life).filter(isThere);

/** A backup takes at most eight versions in a week (docs/reference/limits.md), and failed renewals take some. */
export const canRenew = (life: Life, { versions }: RealItem): boolean =>
  life.federation.canEnrol && versions.filter(({ at }) => at > Date.now() - 130 * DAY).length < 4;

export const actOf = ({ device }: RealItem): Act => ({
  at: Date.now(),
  key: device.key,
  isByThief: device.holder === 'thief',
});

/** A thief names himself, and drops every lock. */
function draftWill({ federation, reshare }: Life, { form, device }: RealItem, terms: Terms): Will {
  if (form === 'unplanned') return NO_CONDITIONS;
  // Without a phrase she has to name somebody, and to wait at least 30 days.
  const executors = form === 'no-phrase' && terms.executors.length === 0 ? EXECUTORS : terms.executors;
  const waitingDays =
    form === 'no-phrase' && terms.waitingDays !== null ? Math.max(30, terms.waitingDays) : terms.waitingDays;
  if (device.holder === 'thief') return { ...NO_CONDITIONS, executors: [THIEF], waitingDays };
  const canSpareGuardian = reshare === null && federation.size.q < federation.size.n && executors.length > 0;
  return {
    executors,
    waitingDays,
    silenceDays: terms.silenceDays,
    notBefore: terms.lockYears === 0 ? 0 : Date.now() + terms.lockYears * 365 * DAY,
    together: terms.clause === 'together' ? Math.max(1, executors.length) : 1,
    allowsStandIn: terms.clause !== 'no-stand-in',
    guardian: terms.clause === 'guardian' && canSpareGuardian ? federation.guardians[0]!.name : null,
  };
}

/** The same conditions for the oracle and for the client. */
export async function draftPolicy(life: Life, item: RealItem, terms: Terms, withWill: boolean) {
  await chooseIfAsked(life, item, actOf(item));
  const { owner, form } = item;
  // The client signs no wait below a week for a backup without a sentence.
  const isByName = terms.isByName ?? item.versions.at(-1)?.isByName ?? false;
  const delayDays = isByName && (terms.delayDays ?? 7) < 7 ? 7 : terms.delayDays;
  const mail = terms.mail ?? `${mailPrefixOf(item)}${item.policies.length + 1}@example.org`;
  const will = withWill || form === 'will' ? draftWill(life, item, terms) : null;
  const policy: Policy = { ...actOf(item), delayDays, will, mail };

  const { executors, waitingDays, silenceDays, notBefore, together, allowsStandIn, guardian } = will ?? NO_CONDITIONS;
  const guardianIndex = guardian === null ? undefined : (await life.federation.readIndexes()).get(guardian);
  const first = { guardianIndex, mail: heirsAddressOf(item) };
  const people = executors.map((name, at) => ({ identity: identityOf(name), ...(at === 0 && first) }));
  // Only those who stay, because the client would keep a leaving heir's address from the one who now has it.
  const staying = owner.executors.filter(({ identity }) => executors.includes(identity.givenNames));
  const before = { ...EMPTY_PLAN, executors: staying };
  const { named, told } = await life.onDevice(item.device, (device) => nameExecutors(device, people, { before }));
  owner.executors = [...owner.executors.filter((old) => told.every(({ digest }) => digest !== old.digest)), ...told];
  const inheritance = {
    ...DEFAULT_INHERITANCE,
    executors: named,
    together,
    standIn: allowsStandIn,
    ...(waitingDays !== null && { waitingSeconds: waitingDays * 86_400 }),
    silenceSeconds: silenceDays * 86_400,
    notBefore: notBefore === 0 ? null : notBefore,
  };
  const recovery = {
    ...(delayDays !== null && { delaySeconds: delayDays * 86_400 }),
    ...((will === null || form !== 'unplanned') && { heirs: false as const }),
  };
  const contact = numberOf(policy.isByThief && terms.keepsNumber !== true ? THIEF : owner.name);
  const reach = { ...EMPTY_PLAN.owner, mail, ...(mayLackSentence(item) && { contact }) };
  return {
    policy,
    paths: { ...(form !== 'will' && { recovery }), ...(will !== null && form !== 'unplanned' && { inheritance }) },
    plan: { ...EMPTY_PLAN, owner: reach, executors: told, instruction: mail },
  };
}

export type Committed = Pick<EnrolmentResult, 'backupId' | 'manifestId'>;
type Content = Pick<RealVersion, 'policy' | 'secret' | 'phrases' | 'isRenamed' | 'isByName'>;

const nextName = ({ name, versions }: RealItem): string => `${name} version ${versions.length + 1}`;

/** By default a version needs every guardian, so she settles for fewer while one is away. */
export const receiptsNow = ({ reshare, federation }: Life): { minReceipts?: 'fewest' } =>
  reshare === null && federation.up.length === federation.size.n ? {} : { minReceipts: 'fewest' };

/** Prepares the first or the next version, with a new secret and new phrases. */
export async function draftVersion(life: Life, item: RealItem, terms: Terms, withWill: boolean) {
  const name = nextName(item);
  const { isRenamed = false, isByName = item.versions.at(-1)?.isByName ?? false } = terms;
  const phrases = { recovery: terms.memorable ?? `the blue boat of ${name}`, inheritance: `a red kite over ${name}` };
  const phrase = item.form === 'no-phrase' ? null : phrases.inheritance;
  const secret = `the secret of ${name}`;
  const { policy, paths, plan } = await draftPolicy(life, item, terms, withWill);
  const receipts = receiptsNow(life);
  const send = () =>
    life.onDevice(item.device, (device) => {
      const request = {
        identity: isRenamed ? identityOf(ALIAS) : enrolledNameOf(item.owner),
        ...(isByName ? { lock: 'name' as const } : { memorable: item.form === 'will' ? null : phrases.recovery }),
        secrets: [{ label: 'wallet', kind: 'text', bytes: SecretBytes.from(utf8(secret)) }],
        policy: paths.recovery,
        inheritance: paths.inheritance === undefined ? null : { phrase, policy: paths.inheritance },
        plan,
        withoutSpare: terms.withoutSpare,
        ...receipts,
      };
      return item.backupId === null
        ? enrol(device, request)
        : commitRenewal(device, { ...request, backupId: item.backupId });
    });
  return { policy, secret, phrases, isRenamed, isByName, send };
}

/** Tells the oracle of a committed version. */
export function addVersion(
  life: Life,
  item: RealItem,
  { policy, secret, phrases, isRenamed = false, isByName = false }: Content,
  { backupId, manifestId }: Committed,
): void {
  const absent = life.federation.guardians.filter(({ isUp }) => !isUp);
  const { at, key, isByThief } = policy;
  item.backupId = backupId;
  item.policies.push(policy);
  item.versions.push({
    ...{ at, key, isByThief, policy, item, name: nextName(item), manifestId, secret, phrases },
    ...{ wrongGuesses: { recovery: 0, inheritance: 0 }, isErased: false, isLost: false, overdueOn: new Map() },
    rehearsals: [],
    isRenamed,
    isByName,
    damagedOn: new Map(absent.map((guardian) => [guardian, Date.now()])),
  });
}

export async function enrolVersion(life: Life, item: RealItem, terms: Terms, withWill: boolean): Promise<void> {
  const draft = await draftVersion(life, item, terms, withWill);
  addVersion(life, item, draft, await draft.send());
  await checkVersionSuite(life, item);
  await life.settle();
}
