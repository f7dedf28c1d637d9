// @tier ci
import { beforeAll, expect, it } from '@jest/globals';
import {
  combineParts,
  cryptoReady,
  encodeBase64url,
  leafHash,
  multiplyBase,
  type ScalarBytes,
} from '@wardkeep/crypto/internal';
import * as fc from 'fast-check';
import { encodeCertifiedPart, epochPartBytes, verifyEpochPart } from '../backups/verify-epoch-part.js';
import { reshared } from '../membership/members.fixture.js';
import type { PreparedBackup } from './prepare.js';
import { federationOf, heldBackup, reshareOf, type Federation, type HeldBackup } from './reshare.fixture.js';

/** One reshare: who leaves, how many join, which new guardian is offline throughout, and who deals. */
const step = fc.record({
  leaving: fc.nat(4),
  joining: fc.integer({ min: 0, max: 2 }),
  away: fc.option(fc.nat(6)),
  isBackLater: fc.boolean(),
  firstDealer: fc.nat(6),
});

type Step = typeof step extends fc.Arbitrary<infer T> ? T : never;

/** A share of k from the current or a past epoch. */
interface Part {
  readonly index: number;
  readonly part: ScalarBytes;
}

interface State {
  readonly federation: Federation;
  readonly held: HeldBackup;
  /** Fewer than t shares of each past epoch, which survive on a lost disk or in an old share file. */
  readonly leftovers: readonly (readonly Part[])[];
}

const partsOf = ({ parcels }: HeldBackup): readonly Part[] =>
  [...parcels].map(([index, { paths }]) => ({ index, part: paths.get('recovery')!.oprfPart }));

/** `many` consecutive elements, starting at `from` and wrapping around. */
const some = <T>(all: readonly T[], from: number, many: number): readonly T[] =>
  Array.from({ length: many }, (_, at) => all[(from + at) % all.length]!);

async function next({ federation, held, leftovers }: State, how: Step, name: string) {
  const { recoverThreshold: t } = federation.config.size;
  const leaving = federation.indexes.length + how.joining > 3 ? some(federation.indexes, how.leaving, 1) : [];
  const joining = Array.from({ length: how.joining }, (_, at) => `${name} ${String(at)}`);
  const threshold = Math.floor((federation.indexes.length - leaving.length + how.joining) / 2) + 1;
  const made = reshareOf(federation, [held], { threshold, leaving, joining, name });
  const dealers = some([...held.parcels.keys()], how.firstDealer, t);
  const prepared = await made.prepare(dealers);
  const [{ part }] = [...prepared.values()][0] as [PreparedBackup];
  const size = { recoverThreshold: threshold, approvalThreshold: threshold };
  const after = reshared(
    federation,
    federation.epoch + 1,
    made.seats,
    encodeBase64url(leafHash(epochPartBytes(part))),
    size,
  );
  const { manifest } = held.known;
  const epochPart = verifyEpochPart(
    encodeCertifiedPart({ part, leaf: 0, leaves: 1, way: [] }),
    manifest,
    after.membership,
  );
  // A guardian can be missing only if t + 1 others have their shares.
  const canMiss = prepared.size >= threshold + 2 && !how.isBackLater;
  const away = canMiss && how.away !== null ? some([...prepared.keys()], how.away, 1) : [];
  const present = [...prepared].filter(([index]) => !away.includes(index));
  const parcels = new Map(present.map(([index, [backup]]) => [index, backup!.parcel]));
  return {
    federation: after,
    held: { known: { manifest, epochPart }, parcels },
    leftovers: [...leftovers, some(partsOf(held), how.leaving, t - 1)],
  };
}

beforeAll(cryptoReady);

it('keeps the OPRF key recoverable from t current shares only, across any series of reshares', async () => {
  await fc.assert(
    fc.property(fc.array(step, { minLength: 1, maxLength: 3 }), fc.nat(6), async (steps, from) => {
      const founded = federationOf(3);
      let state: State = { federation: founded, held: await heldBackup(founded, 'a'), leftovers: [] };
      for (const [at, how] of steps.entries()) state = await next(state, how, `reshare ${String(at)}`);
      const { oprfKey } = state.held.known.manifest.body.header.paths.recovery!;
      const yieldsOprfKey = (parts: readonly Part[]): boolean =>
        encodeBase64url(multiplyBase(combineParts(parts))) === oprfKey;
      const t = state.federation.config.size.recoverThreshold;
      const present = partsOf(state.held);
      for (const start of present.keys()) expect(yieldsOprfKey(some(present, start, t))).toBe(true);
      const tooFew = some(present, from, t - 1);
      expect(yieldsOprfKey(tooFew)).toBe(false);
      for (const former of state.leftovers) {
        expect(yieldsOprfKey(former)).toBe(false);
        const others = former.filter(({ index }) => tooFew.every((each) => each.index !== index));
        if (others.length > 0) expect(yieldsOprfKey([...tooFew, ...others])).toBe(false);
      }
    }),
    { numRuns: 8 },
  );
});
