import { describe, expect, it } from '@jest/globals';
import { encodeBase64url, generateSealingKeyPair, SecretBytes } from '@wardkeep/crypto/internal';
import * as z from 'zod';
import { reshared } from '../membership/members.fixture.js';
import { buildPolicy, DEFAULT_INHERITANCE, planKeyOf, type PolicyToSign } from './build-policy.js';
import { federationOf, ISSUED_AT, OWNER, seededRng } from './enrolment.fixture.js';
import { backupIdOf, newOrigin } from './backup-id.js';
import {
  copyPlanKey,
  deriveContentKey,
  EMPTY_PLAN,
  openOwnPlan,
  openPlanKey,
  openPlanKeyCopy,
  readPlan,
  type Plan,
} from './plan.js';
import { verifyPolicy } from './verify-policy.js';
import { fromStoredMail, toStoredMail } from './stored-mail-address.js';

const FOUNDED = federationOf(3);
const ownerKey = encodeBase64url(OWNER.publicKey) as never;
const backupId = backupIdOf(newOrigin(ownerKey, seededRng('plan')));
const PLAN: Plan = {
  ...EMPTY_PLAN,
  owner: { contact: '+41 44 000 00 00', mail: 'ada@example.org', language: 'de' },
  facts: 'born in Uster',
  instruction: 'call my sister first',
};
const paths = { recovery: {}, inheritance: DEFAULT_INHERITANCE };

describe.each([FOUNDED, reshared(FOUNDED)])('an encrypted plan in epoch $epoch', (federation) => {
  const { membership, config, seats, indexes } = federation;
  const [one, two] = indexes as [number, number];
  const build = (plan: Plan | undefined = PLAN, changes: Partial<PolicyToSign> = {}) =>
    buildPolicy(
      {
        membership,
        ownerKey: OWNER,
        backupId,
        suite: 'wardkeep-2',
        policy: { number: 1, paths, plan, ...changes },
        issuedAt: ISSUED_AT,
      },
      seededRng('key'),
    );
  const keyOf = (index: number) => config.guardians.find((guardian) => guardian.index === index)!.kemKey!;

  const sealedFor = ({ parcels }: Awaited<ReturnType<typeof build>>, index: number) =>
    parcels.find((parcel) => parcel.index === index)?.sealed;

  it("opens only with the addressed guardian's key, and only for its own policy", async () => {
    const built = await build();
    const { body } = built.policy;
    const open = (as: number, policy = body) =>
      openPlanKey(policy, keyOf(one), seats.get(as)!.kemKey, sealedFor(built, one));
    expect(readPlan(body, (await open(one))!)).toEqual(PLAN);
    expect(await open(two)).toBeNull();
    expect(await open(one, { ...body, number: 2 })).toBeNull();
  });

  it('keeps international addresses, in a form that earlier releases accept', async () => {
    const withMail = (mail: string): Plan => ({ ...PLAN, informed: [{ ...PLAN.owner, name: 'José', mail }] });
    const { policy } = await build(withMail('josé@bücher.example'));
    expect(await openOwnPlan(policy.body, planKeyOf(OWNER, backupId, 'wardkeep-2'))).toEqual(
      withMail('josé@xn--bcher-kva.example'),
    );
    expect(z.email().parse(toStoredMail('josé@example.org'))).toBe('am9zw6lAZXhhbXBsZS5vcmc@utf8.invalid');
    const forged = `${Buffer.from('a@example.org\r\nBcc: b').toString('base64url')}@utf8.invalid`;
    expect([forged, 'a@utf8.invalid'].map(fromStoredMail)).toEqual([forged, 'a@utf8.invalid']);
  });

  it("opens only for its owner once the guardians' sealed keys are erased", async () => {
    const { policy } = await build();
    expect(await openPlanKey(policy.body, keyOf(one), seats.get(one)!.kemKey, undefined)).toBeNull();
    expect(await openOwnPlan(policy.body, planKeyOf(OWNER, backupId, 'wardkeep-2'))).toEqual(PLAN);
    expect(await openOwnPlan(policy.body, planKeyOf(OWNER, 'another', 'wardkeep-2'))).toBeNull();
  });

  it('opens for a guardian that joined later, with a copy of the plan key', async () => {
    const built = await build();
    const { policy } = built;
    const later = generateSealingKeyPair(seededRng('later'));
    const recipient = encodeBase64url(later.publicKey);
    const key = (await openPlanKey(policy.body, keyOf(one), seats.get(one)!.kemKey, sealedFor(built, one)))!;
    const copy = await copyPlanKey(policy, recipient, key);
    expect(readPlan(policy.body, (await openPlanKeyCopy(policy, later, copy))!)).toEqual(PLAN);
    expect(await openPlanKeyCopy(policy, seats.get(two)!.kemKey, copy)).toBeNull();
    const { policy: other } = await build(PLAN, { number: 2 });
    expect(await openPlanKeyCopy(other, later, copy)).toBeNull();
  });

  it('rejects a forged plan key', async () => {
    const { policy } = await build();
    const later = generateSealingKeyPair(seededRng('later'));
    for (const length of [32, 5]) {
      const madeUp = SecretBytes.random(seededRng('made up'), length);
      expect(readPlan(policy.body, madeUp)).toBeNull();
      const copy = await copyPlanKey(policy, encodeBase64url(later.publicKey), madeUp);
      expect(await openPlanKeyCopy(policy, later, copy)).toBeNull();
    }
    expect(await openPlanKeyCopy(policy, later, 'AAAA')).toBeNull();
    const silent = { ...policy.body, plan: null };
    expect(readPlan(silent, SecretBytes.random(seededRng('made up'), 32))).toBeNull();
  });

  it('is padded, so that short plans have the same ciphertext length', async () => {
    const lengthOf = async (facts: string) => (await build({ ...PLAN, facts })).policy.body.plan!.content.length;
    expect(await lengthOf('')).toBe(await lengthOf('x'.repeat(200)));
  });

  it('throws POLICY_INVALID for overlong text, a bidi override or a malformed email address', async () => {
    const code = { code: 'POLICY_INVALID' };
    await expect(build({ ...PLAN, facts: 'x'.repeat(1001) })).rejects.toMatchObject(code);
    await expect(build({ ...PLAN, instruction: 'call\u202Eme' })).rejects.toMatchObject(code);
    await expect(build({ ...PLAN, owner: { ...PLAN.owner, mail: 'nobody' } })).rejects.toMatchObject(code);
  });

  describe('verifyPolicy', () => {
    const header = (unlock: 'phrase' | 'quorum' = 'phrase') => ({
      backupId,
      ownerKey,
      paths: { recovery: { unlock: 'memorable' as const }, inheritance: { unlock } },
    });
    const check = async (inheritance: object, unlock?: 'quorum', plan?: Plan) => {
      const asked = { recovery: {}, inheritance: { ...DEFAULT_INHERITANCE, ...inheritance } };
      const { policy, parcels } = await build(plan, { paths: asked });
      return verifyPolicy(policy, parcels, membership, header(unlock));
    };
    const digests = ['a', 'b', 'c'].map((name) => ({ digest: encodeBase64url(seededRng(name).bytes(32)) }));

    it('accepts a satisfiable inheritance policy', async () => {
      await expect(check({ executors: digests, together: 3, waitingSeconds: 7 * 86_400 })).resolves.toBeDefined();
      await expect(
        check({ executors: digests.slice(1), waitingSeconds: 30 * 86_400 }, 'quorum'),
      ).resolves.toBeDefined();
    });

    it.each<[string, object, 'quorum'?]>([
      ['requiring more executors than are named', { executors: digests, together: 4 }],
      ['a duplicate executor', { executors: [digests[0], digests[0]] }],
      ['a duplicate required document', { papers: ['other', 'other'] }],
      ['an unknown guardian as executor', { executors: [{ ...digests[0], guardianIndex: 200 }] }],
      ['one guardian as several executors', { executors: digests.map((each) => ({ ...each, guardianIndex: one })) }],
      [
        'more approvals than there are eligible guardians',
        { executors: [{ ...digests[0], guardianIndex: one }], approvals: indexes.length },
      ],
      ['a wait of less than a week', { waitingSeconds: 7 * 86_400 - 1 }],
      ['a wait of less than a month without a phrase', { executors: digests, waitingSeconds: 29 * 86_400 }, 'quorum'],
      ['no executor and no phrase', {}, 'quorum'],
      ['an inactivity period of less than a month', { silenceSeconds: 86_400 }],
      ['a notBefore date eleven years ahead', { notBefore: ISSUED_AT + 4000 * 86_400_000 }],
    ])('throws POLICY_INVALID for %s', async (_, asked, ...unlock) => {
      await expect(check(asked, ...unlock)).rejects.toMatchObject({ code: 'POLICY_INVALID' });
    });

    it("throws POLICY_INVALID when a guardian's plan key parcel is missing or swapped", async () => {
      const { policy, parcels } = await build();
      const code = expect.objectContaining({ code: 'POLICY_INVALID' });
      expect(() => verifyPolicy(policy, parcels.slice(1), membership, header())).toThrow(code);
      expect(() => verifyPolicy(policy, [], membership, header())).toThrow(code);
      const swapped = parcels.map(({ index }, at) => ({ index, sealed: parcels.at(-1 - at)!.sealed }));
      expect(() => verifyPolicy(policy, swapped, membership, header())).toThrow(code);
    });
  });
});

describe("when a plan's key is derived from the bundle's plan key", () => {
  it('matches the frozen vector', () => {
    const bundlePlanKey = SecretBytes.from(Uint8Array.from({ length: 32 }, (_, at) => at));
    const key = deriveContentKey(bundlePlanKey, { backupId: 'backup', number: 3, ownerKey: 'owner' } as never);
    expect(Buffer.from(key.reveal()).toString('hex')).toBe(
      '9b7dc85132e72aebf5c2ceefd53da19495b8bb5f78e15ae35497a17819d38a0a',
    );
  });
});
