import { describe, expect, it } from '@jest/globals';
import { encodeBase64url, generateKemKeyPair, systemRng as rng } from '@wardkeep/crypto/internal';
import { openClaimRequest } from '../api/public.js';
import { buildPolicy, planKeyOf } from '../backups/build-policy.js';
import { backupOf, OWNER, requestOf, signAgain } from '../backups/enrolment.fixture.js';
import { EMPTY_PLAN, openOwnPlan } from '../backups/plan.js';
import { sealBackup } from '../backups/seal-backup.js';
import { type EnrolmentRequest, verifyEnrolment } from '../backups/verify-enrolment.js';
import { verifyEpochPart } from '../backups/verify-epoch-part.js';
import { verifyManifest } from '../backups/verify-manifest.js';
import { buildKemOffer, requestNonce, verifyKemOffer } from '../claims/session-kem.js';
import { sealToEach } from '../encryption/attached-parcels.js';
import { sealTo } from '../encryption/hpke-seal.js';
import { sealParcel } from '../encryption/parcel.js';
import { LIMITS } from '../limits.js';
import { withKemKeys } from './kem-keys.js';
import {
  type Federation,
  foundedFederation,
  memberOf,
  MEMBERS,
  offering,
  reshared,
  sealedConfig,
  successorMembers,
  successorText,
  SUITE_1_MEMBERS,
} from './members.fixture.js';
import { membershipOf } from './membership.js';
import { verifySuccessorConfig } from './successor-config.js';
import { cardVersionOf, suiteOf, suiteOfManifest } from './suite.js';

const coded = (code: string) => expect.objectContaining({ code });
const members = MEMBERS.slice(0, 3);
const keys = members.map((member) => member.keys);
const federation = foundedFederation(3, {}, members);
const { membership } = federation;
const withoutKeys = membershipOf(sealedConfig(3));
const UNUSABLE = encodeBase64url(new Uint8Array(1216));
const nextSeats = (from: Federation, except?: number) =>
  new Map(
    [...successorMembers(from, 2, [], [])].map(([index, each]) => [
      index,
      offering(each, index === except ? null : each.keys),
    ]),
  );

describe("a config's suite", () => {
  it('is 2 only if every card offers it', () => {
    expect(suiteOf(federation.config)).toBe('wardkeep-2');
    expect(suiteOf(foundedFederation(3, {}, [...members.slice(0, 2), SUITE_1_MEMBERS[2]!]).config)).toBe('wardkeep-1');
  });

  it('rises in a reshare, and never falls', () => {
    const old = foundedFederation(3, {}, SUITE_1_MEMBERS);
    expect(suiteOf(reshared(old, 2, nextSeats(old)).config)).toBe('wardkeep-2');
    expect(() => reshared(federation, 2, nextSeats(federation, 2))).toThrow(/upgrade the node of Bo/);
  });

  it("leaves the card's version readable", () => {
    const { card } = members[0]!;
    expect(cardVersionOf(card)).toBe('0.21.10');
  });
});

describe("guardians' X-Wing keys", () => {
  it('are matched to the cards in any order', () => {
    const { current } = withKemKeys(withoutKeys, keys.toReversed());
    expect(current.guardians.map(({ kemKey }) => kemKey)).toEqual(keys.map(({ sealing }) => sealing));
  });

  it.each(['sealing', 'reshare'] as const)('are rejected if a %s key is replaced or unusable', (kind) => {
    const replaced = keys.with(0, { ...keys[0]!, [kind]: keys[1]![kind] });
    expect(() => withKemKeys(withoutKeys, replaced)).toThrow(coded('CARD_INVALID'));
    const bad = offering(MEMBERS[0]!, { ...keys[0]!, [kind]: UNUSABLE });
    const founded = membershipOf(sealedConfig(3, {}, members.with(0, bad)));
    expect(() => withKemKeys(founded, [...keys, bad.keys])).toThrow(/keys of Ada are invalid/);
  });
});

const policy = { number: 1, paths: { recovery: {} }, plan: EMPTY_PLAN };
const sealed = await sealBackup(backupOf(federation, { membership, policy }), rng);

describe('an enrolment in a suite 2 federation', () => {
  const { sealing: sealingKey, kemKey } = members[0]!;
  const verify = (request: EnrolmentRequest) => verifyEnrolment(request, { membership, index: 1, sealingKey, kemKey });
  const { backupId, ownerKey } = sealed.manifest.body.header;

  it('has suite 1 and no blinding if it is sealed without the X-Wing keys', async () => {
    const found = [];
    for (const each of [await sealBackup(backupOf(federation, { membership: withoutKeys, policy }), rng), sealed]) {
      const { parcel } = await verify(requestOf(each, 1));
      found.push([suiteOfManifest(each.manifest.text), 'blindingPart' in parcel.paths.get('recovery')!]);
    }
    expect(found).toEqual([
      ['wardkeep-1', false],
      ['wardkeep-2', true],
    ]);
  });

  it('is rejected with an X25519 parcel', async () => {
    const context = {
      ...federation.config,
      sender: ownerKey,
      recipient: encodeBase64url(sealingKey.publicKey),
      subject: sealed.manifest.id,
    };
    const parcel = await sealParcel(context, (await verify(requestOf(sealed, 1))).parcel);
    await expect(verify(requestOf(sealed, 1, { parcel }))).rejects.toThrow(coded('PARCEL_UNREADABLE'));
  });

  it('is rejected if one guardian gets the plan with X25519', async () => {
    const mixed = withKemKeys(federation.membership, keys);
    Reflect.deleteProperty(mixed.current.guardians[2]!, 'kemKey');
    const built = await buildPolicy({ ...backupOf(federation), membership: mixed, backupId, policy }, rng);
    const request = requestOf(sealed, 1, { policy: built.policy.text, policyParcels: built.parcels });
    await expect(verify(request)).rejects.toThrow(/must be sealed with X-Wing/);
  });

  it("has a plan that a suite 1 bundle's key does not open", async () => {
    expect(await openOwnPlan(sealed.policy.body, planKeyOf(OWNER, backupId))).toBeNull();
    expect(await openOwnPlan(sealed.policy.body, planKeyOf(OWNER, backupId, 'wardkeep-2'))).toEqual(EMPTY_PLAN);
  });
});

describe('a suite 1 federation', () => {
  it('rejects a suite 2 backup', () => {
    const old = foundedFederation(3, {}, SUITE_1_MEMBERS);
    const { federationId, id: configId } = old.config;
    const manifest = verifyManifest(signAgain(sealed.manifest, OWNER, { federationId }), { federationId });
    const part = signAgain(sealed.epochPart, OWNER, { federationId, configId, manifestId: manifest.id });
    expect(() => verifyEpochPart(part, manifest, old.membership)).toThrow(/needs a federation that uses suite 2/);
  });
});

describe("a claimant's X-Wing key", () => {
  const pair = generateKemKeyPair(rng);
  const offer = buildKemOffer(pair, rng);
  const nonce = requestNonce(offer, rng);

  it('is accepted only with the nonce that names it', () => {
    expect(verifyKemOffer(offer, nonce)).toBe(offer.key);
    for (const other of [{ ...offer, key: keys[0]!.sealing }, buildKemOffer(pair, rng)])
      expect(() => verifyKemOffer(other, nonce)).toThrow(coded('WRONG_NONCE'));
  });

  it('is rejected if it is unusable', () => {
    const bad = { ...offer, key: UNUSABLE };
    expect(() => verifyKemOffer(bad, requestNonce(bad, rng))).toThrow(coded('CLAIM_INVALID'));
  });
});

describe('fifty guardians with suite 2', () => {
  const fifty = Array.from({ length: 50 }, (_, at) => memberOf(`Guardian number ${at + 1}`));
  const large = foundedFederation(50, {}, fifty);

  it('fit a successor with 100 signatures into one statement', () => {
    const seats = nextSeats(large);
    const text = successorText(large, seats, 2, { keys: [...fifty, ...seats.values()].map(({ key }) => key) });
    expect(text.length).toBeLessThanOrEqual(LIMITS.statementBytes);
    expect(suiteOf(verifySuccessorConfig(text, large.membership))).toBe('wardkeep-2');
  });

  it('fit the largest claim parcels of suite 1 into a request of 512 KiB', async () => {
    const { current } = withKemKeys(
      large.membership,
      fifty.map((each) => each.keys),
    );
    const context = { ...current, type: 'claim-parcel', sender: '', subject: '' };
    const { parcels } = await sealToEach(current, (recipient) =>
      sealTo({ ...context, recipient }, new Uint8Array(3 * LIMITS.identityPaddedBytes)),
    );
    const request = openClaimRequest.parse({ claim: 'x'.repeat(LIMITS.statementBytes), parcels });
    expect(JSON.stringify(request).length).toBeLessThan(512 * 1024);
  });
});
