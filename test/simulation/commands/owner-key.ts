// What the commands have in common that are signed with an owner key, by the owner or by a thief.
import { enrol, nameExecutors, rotate } from '@wardkeep/client/internal';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { DEFAULT_INHERITANCE, EMPTY_PLAN } from '@wardkeep/protocol/internal';
import fc from 'fast-check';
import type { Life } from '../life.js';
import { standingOverrides } from '../oracle/decisions.js';
import { type Act, DAY, MARGIN, type Policy } from '../oracle/history.js';
import { EXECUTORS, identityOf, newestOf, type Owner, THIEF } from '../people.js';

/** What an owner asks for. All but the delay concern heirs, and are ignored without a will. */
export const TERMS = fc.record({
  delayDays: fc.constantFrom<number>(1, 3, 20),
  executors: fc.subarray([...EXECUTORS] as string[], { minLength: 1 }),
  waitingDays: fc.constantFrom<number>(7, 30, 60),
  silenceDays: fc.constantFrom<number>(0, 0, 0, 200),
  lockYears: fc.constantFrom<number>(0, 0, 0, 1, 5),
});
export type Terms = typeof TERMS extends fc.Arbitrary<infer T> ? T : never;

export const hasWill = (owner: Owner): boolean => newestOf(owner).policy.will !== null;

/** When the newest version was deleted, by the key in force. */
export const deletedAt = (owner: Owner): number | null =>
  owner.deletions.find(({ at, key }) => at > newestOf(owner).at && key === owner.key.key)?.at ?? null;

/** Owners whose key is in somebody's hands and surely has its rights. */
export function keyHolders(life: Life): Owner[] {
  return life.recentOwners.filter((owner) => {
    const overrides = (['recovery', 'inheritance'] as const).flatMap((kind) =>
      standingOverrides(life.situationOf(owner), kind, 'earliest'),
    );
    const isOverridden = overrides.some(
      ({ key, effectiveAt }) => key === owner.key.key && effectiveAt < Date.now() + MARGIN,
    );
    return owner.holder !== 'nobody' && !isOverridden;
  });
}

/** Those of them whose backup is neither deleted nor lost. */
export const activeOwners = (life: Life): Owner[] =>
  keyHolders(life).filter((owner) => deletedAt(owner) === null && !newestOf(owner).isLost && !newestOf(owner).isErased);

/** A guardian keeps at most eight versions of a backup (docs/reference/limits.md). */
export const canRenew = (life: Life, { versions }: Owner): boolean =>
  life.federation.canEnrol && versions.filter(({ isErased }) => !isErased).length < 7;

export const actOf = (owner: Owner): Act => ({ at: Date.now(), key: owner.key.key });

/** The same conditions for the oracle and for the client. A thief names himself, and drops every lock. */
export async function draftPolicy(life: Life, owner: Owner, terms: Terms, withWill: boolean) {
  const isThief = owner.holder === 'thief';
  const { delayDays, waitingDays } = terms;
  const executors = isThief ? [THIEF] : terms.executors;
  const silenceDays = isThief ? 0 : terms.silenceDays;
  const notBefore = isThief || terms.lockYears === 0 ? 0 : Date.now() + terms.lockYears * 365 * DAY;
  const mail = `${owner.name.toLowerCase()}.${owner.policies.length + 1}@example.org`;
  const will = withWill ? { executors, waitingDays, silenceDays, notBefore } : null;
  const policy: Policy = { ...actOf(owner), delayDays, will, mail };

  const people = (withWill ? executors : []).map((name) => ({ identity: identityOf(name) }));
  const before = { ...EMPTY_PLAN, executors: owner.executors };
  const { named, told } = await life.onDevice(owner.device, (device) => nameExecutors(device, people, { before }));
  owner.executors = [...owner.executors.filter((old) => told.every(({ digest }) => digest !== old.digest)), ...told];
  const inheritance = {
    ...DEFAULT_INHERITANCE,
    executors: named,
    waitingSeconds: waitingDays * 86_400,
    silenceSeconds: silenceDays * 86_400,
    notBefore: notBefore === 0 ? null : notBefore,
  };
  return {
    policy,
    paths: { recovery: { delaySeconds: delayDays * 86_400, heirs: false as const }, ...(withWill && { inheritance }) },
    plan: { ...EMPTY_PLAN, owner: { ...EMPTY_PLAN.owner, mail }, executors: told, instruction: mail },
  };
}

/** Enrols the first or the next version, with a new secret and new phrases. */
export async function enrolVersion(life: Life, owner: Owner, terms: Terms, withWill: boolean): Promise<void> {
  const name = `${owner.name}'s version ${owner.versions.length + 1}`;
  const phrases = { recovery: `the blue boat of ${name}`, inheritance: `a red kite over ${name}` };
  const secret = `the secret of ${name}`;
  const { policy, paths, plan } = await draftPolicy(life, owner, terms, withWill);
  const { backupId, manifestId } = await life.onDevice(owner.device, (device) => {
    const request = {
      identity: identityOf(owner.name),
      memorable: phrases.recovery,
      secrets: [{ label: 'wallet', kind: 'text', bytes: SecretBytes.from(utf8(secret)) }],
      policy: paths.recovery,
      inheritance: withWill ? { phrase: phrases.inheritance, policy: paths.inheritance } : null,
      plan,
      minReceipts: 'fewest' as const,
    };
    return owner.backupId === null ? enrol(device, request) : rotate(device, { ...request, backupId: owner.backupId });
  });
  const absent = life.federation.guardians.filter(({ isUp }) => !isUp);
  owner.backupId = backupId;
  owner.policies.push(policy);
  owner.versions.push({
    ...{ at: policy.at, key: policy.key, policy, wrongGuesses: { recovery: 0, inheritance: 0 }, isErased: false },
    ...{ name, manifestId, secret, phrases, isByThief: owner.holder === 'thief', isLost: false },
    overdueOn: new Map(),
    damagedOn: new Map(absent.map((guardian) => [guardian, Date.now()])),
  });
  await life.settle();
}
