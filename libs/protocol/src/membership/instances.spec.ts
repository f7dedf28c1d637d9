import { describe, expect, it } from '@jest/globals';
import { encodeBase64url } from '@wardkeep/crypto/internal';
import { codeOf } from '../claims/claims.fixture.js';
import {
  EPOCHS,
  FIRST,
  flipBitOf,
  foundedFederation,
  generationKey,
  guardianStatement,
  instanceTexts,
  MEMBERS,
  restored,
  SECOND,
} from './members.fixture.js';
import { parseEnvelope, parseEnvelopeOf } from '../statements/envelope.js';
import { assembleInstance, verifyInstanceClaim } from './instances.js';
import type { SignedBy } from './membership.js';

type Texts = [string, ...string[]];
const everybody = foundedFederation(3, { recoverThreshold: 3, approvalThreshold: 3 });

describe.each([...EPOCHS, everybody])(
  'when a guardian is restored in epoch $epoch, as one of $indexes',
  (federation) => {
    const { config, membership, indexes } = federation;
    const [own, ...others] = indexes as [number, ...number[]];
    const needed = Math.min(config.size.approvalThreshold, indexes.length - 1);
    const codeFor = (texts: Texts, among = membership) => codeOf(() => assembleInstance(texts, among));
    const texts = (by: readonly number[] = others, change: object = {}): Texts =>
      instanceTexts(federation, own, { by: [...by], ...change });
    const nextKey = encodeBase64url(generationKey(config, own, 2).publicKey);
    const ack = (by: number, claim: string, change: object = {}) => {
      const fields = { claimId: parseEnvelope(claim).id, guardianIndex: own, next: 2, nextKey, ...change };
      return guardianStatement(config, by, 'instance-acknowledgement', fields);
    };

    it('accepts min(q, n − 1) acknowledgements from others, and switches to the new key', () => {
      const some = texts(others.slice(0, needed));
      const instance = assembleInstance(some, membership);
      expect(instance).toEqual({
        epoch: config.epoch,
        index: own,
        generation: 2,
        key: nextKey,
        isAttended: false,
        proof: some,
      });
      const later = membership.with({ instances: [instance] });
      expect(later.generationOf(config.epoch, own)).toBe(2);
      expect(later.findKey(config, config.guardians[0]!)).toBe(nextKey);
    });

    it('throws QUORUM_NOT_REACHED for one acknowledgement too few, even with duplicates', async () => {
      const [claim, ...few] = texts(others.slice(0, needed - 1));
      expect(await codeFor([claim, ...few])).toBe('QUORUM_NOT_REACHED');
      expect(await codeFor([claim, ...few, ...few])).toBe('QUORUM_NOT_REACHED');
    });

    it('needs exactly q − 1 acknowledgements if the operator declares the old node destroyed', async () => {
      const nextKey = encodeBase64url(generationKey(config, own, 2).publicKey);
      const claim = guardianStatement(config, own, 'instance-claim', { next: 2, nextKey, formerDestroyed: true });
      const acknowledged = others.slice(0, config.size.approvalThreshold - 1).map((by) => ack(by, claim));
      const instance = assembleInstance([claim, ...acknowledged], membership);
      expect(instance.isAttended).toBe(true);
      expect(membership.attended).toEqual([]);
      expect(membership.with({ instances: [instance] }).attended).toEqual([own]);
      expect(membership.with({ instances: [{ ...instance, epoch: config.epoch + 1 }] }).attended).toEqual([]);
      expect(await codeFor([claim, ...acknowledged.slice(1)])).toBe('QUORUM_NOT_REACHED');
    });

    it('throws INSTANCE_INVALID for its own acknowledgement, and for one of another claim', async () => {
      const [claim, ...rest] = texts();
      expect(await codeFor([claim, ...rest, ack(own, claim)])).toBe('INSTANCE_INVALID');
      const [otherClaim, ...theirs] = texts(others, { next: 3 });
      expect(await codeFor([claim, ...theirs])).toBe('INSTANCE_INVALID');
      expect(await codeFor([otherClaim, ...rest])).toBe('INSTANCE_INVALID');
      const changes = [{ guardianIndex: others[0] }, { next: 3 }, { nextKey: MEMBERS[4]!.publicKey }];
      for (const change of changes) {
        expect(await codeFor([claim, ack(others[0]!, claim, change), ...rest])).toBe('INSTANCE_INVALID');
      }
    });

    it('throws INSTANCE_INVALID for a generation that is acknowledged already', async () => {
      const { membership: later } = restored(federation, own, 3);
      expect(await codeFor(texts(others, { next: 3 }), later)).toBe('INSTANCE_INVALID');
      expect(await codeFor(texts(others, { next: 4 }), later)).toBe('none');
      expect(await codeFor(texts(others, { next: 4, from: 3 }), later)).toBe('none');
    });

    it('keeps the highest generation when a lower one arrives later', () => {
      const late = restored(restored(federation, own, 3), own, 2).membership;
      const guardian = config.guardians[0]!;
      expect([late.generationOf(config.epoch, own), late.findKey(config, guardian, 2)]).toEqual([3, nextKey]);
    });

    it('throws GENERATION_UNKNOWN for a claim by a generation that nobody acknowledged', async () => {
      expect(await codeFor(texts(others, { next: 3, from: 2 }))).toBe('GENERATION_UNKNOWN');
    });

    it('throws INSTANCE_INVALID for a generation that does not increase, and for a reused key', async () => {
      const { membership: later } = restored(federation, own, 3);
      const claim = (next: number, key: string, generation = 1) =>
        guardianStatement(config, own, 'instance-claim', { next, nextKey: key }, { generation });
      expect(await codeOf(() => verifyInstanceClaim(claim(2, nextKey, 3), later))).toBe('INSTANCE_INVALID');
      const fresh = encodeBase64url(generationKey(config, own, 4).publicKey);
      expect(await codeOf(() => verifyInstanceClaim(claim(3, fresh, 3), later))).toBe('INSTANCE_INVALID');
      expect(await codeOf(() => verifyInstanceClaim(claim(4, fresh, 3), later))).toBe('none');
      const former = encodeBase64url(generationKey(config, own, 1).publicKey);
      for (const key of [former, config.guardians[1]!.signingKey, config.guardians[1]!.sealingKey]) {
        expect(await codeOf(() => verifyInstanceClaim(claim(2, key), membership))).toBe('INSTANCE_INVALID');
      }
      const third = encodeBase64url(generationKey(config, own, 3).publicKey);
      expect(await codeOf(() => verifyInstanceClaim(claim(4, third), later))).toBe('INSTANCE_INVALID');
    });

    it('throws SIGNATURE_INVALID for one flipped bit', async () => {
      const [claim, first, ...rest] = texts();
      expect(await codeFor([flipBitOf(claim, nextKey), first!, ...rest])).toBe('SIGNATURE_INVALID');
      expect(await codeFor([claim, flipBitOf(first!, nextKey), ...rest])).toBe('SIGNATURE_INVALID');
    });
  },
);

describe('when a node applies its own knowledge of instances', () => {
  const { config, membership } = FIRST;
  const by = (index: number, generation = 1) => ({ epoch: config.epoch, index, generation }) as SignedBy;

  it('treats older generations as superseded once it has acknowledged a newer one itself', () => {
    const own = { acknowledged: [by(2, 2)], recalls: null };
    const judged = membership.with({ own });
    expect([1, 2].map((generation) => judged.isSuperseded(by(2, generation)))).toEqual([true, false]);
    expect(judged.isSuperseded(by(1))).toBe(false);
    expect(judged.with({ terms: null }).isSuperseded(by(2))).toBe(true);
  });

  it("accepts its own superseded generation's statements while it recovers them", () => {
    const { membership: later } = restored(restored(FIRST, 1), 2);
    const recalling = later.with({ own: { acknowledged: [], recalls: 1 } });
    expect([1, 2].map((index) => recalling.isSuperseded(by(index)))).toEqual([false, true]);
  });
});

describe('when a restored guardian acknowledges another', () => {
  it('the acknowledgement is valid, and stays valid after its signer is restored again', () => {
    const once = restored(FIRST, 1);
    const texts = instanceTexts(once, 2);
    expect(assembleInstance(texts, once.membership).generation).toBe(2);
    expect(assembleInstance(texts, restored(once, 1, 3).membership).generation).toBe(2);
  });
});

describe('when an instance belongs to a past epoch', () => {
  it('raises the generation in that epoch only, not in the current one', () => {
    const instance = assembleInstance(instanceTexts(FIRST, 1), SECOND.membership);
    const membership = SECOND.membership.with({ instances: [instance] });
    expect(membership.generationOf(1, 1)).toBe(2);
    expect(membership.generationOf(2, 1)).toBe(1);
  });

  it('throws INSTANCE_INVALID for acknowledgements from another epoch', async () => {
    const [claim] = instanceTexts(FIRST, 1);
    const [, ...newer] = instanceTexts(SECOND, 1);
    expect(await codeOf(() => assembleInstance([claim, ...newer], SECOND.membership))).toBe('INSTANCE_INVALID');
    const { next, nextKey } = parseEnvelopeOf(claim, 'instance-claim').body;
    const fields = { claimId: parseEnvelope(claim).id, guardianIndex: 1, next, nextKey };
    const crossed = [3, 4, 5, 6].map((by) => guardianStatement(SECOND.config, by, 'instance-acknowledgement', fields));
    expect(await codeOf(() => assembleInstance([claim, ...crossed], SECOND.membership))).toBe('INSTANCE_INVALID');
  });
});
