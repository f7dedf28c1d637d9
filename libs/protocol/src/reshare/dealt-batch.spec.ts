import { describe, expect, it } from '@jest/globals';
import * as fc from 'fast-check';
import { FederationSize, type GuardianIndex } from '../membership/federation-size.js';
import type { StatementId } from '../statements/fields.js';
import { DealtBatch } from './dealt-batch.js';

const indexes = (from: number, to: number): readonly GuardianIndex[] =>
  Array.from({ length: to - from + 1 }, (_, at) => (from + at) as GuardianIndex);
const idOf = (text: string): StatementId => text as StatementId;

/** A batch that guardians 1 to 5, of whom three are needed, deal to 3 to 7; all do as they should. */
function dealtBatch(dealers = indexes(1, 5), recipients = indexes(3, 7)): DealtBatch {
  const batch = new DealtBatch(FederationSize.defaults(5), indexes(3, 7));
  for (const dealer of dealers) {
    batch.addDealing(dealer, idOf(`of ${String(dealer)}`));
    for (const recipient of recipients) batch.acknowledge(dealer, recipient);
  }
  return batch;
}
const [one, two, three, six, seven] = [1, 2, 3, 6, 7] as readonly number[] as [
  GuardianIndex,
  GuardianIndex,
  GuardianIndex,
  GuardianIndex,
  GuardianIndex,
];

describe('when a batch is dealt', () => {
  it('selects t dealings, and none while there are fewer', () => {
    expect(dealtBatch().select()).toEqual({ dealers: [1, 2, 3], away: [] });
    expect(dealtBatch().isComplete).toBe(true);
    const few = dealtBatch(indexes(1, 2));
    expect([few.select(), few.isComplete]).toEqual([null, false]);
    few.addDealing(one, idOf('of 1'));
    expect(few.select()).toBeNull();
  });

  it('lists silent new guardians as away, and prefers dealings with more acknowledgements', () => {
    const batch = dealtBatch(indexes(1, 5), indexes(3, 6));
    expect(batch.select()).toEqual({ dealers: [1, 2, 3], away: [7] });
    expect(batch.isComplete).toBe(false);
    for (const dealer of indexes(3, 5)) batch.acknowledge(dealer, seven);
    expect(batch.select()).toEqual({ dealers: [3, 4, 5], away: [] });
  });

  it('leaves out a dealing with an open complaint, until it is answered', () => {
    const batch = dealtBatch(indexes(1, 5), indexes(3, 6));
    batch.complain(one, seven);
    expect(batch.select()?.dealers).toEqual([2, 3, 4]);
    expect(batch.liars).toEqual([]);
    for (const dealer of indexes(1, 3)) batch.answer(dealer, seven, true);
    expect(batch.select()).toEqual({ dealers: [1, 2, 3], away: [] });
  });

  it("lets an acknowledgement override the same guardian's complaint", () => {
    const batch = dealtBatch();
    batch.complain(one, six);
    expect(batch.isUsable(one)).toBe(true);
  });

  it('never selects a dealer that equivocated or answered a complaint wrongly', () => {
    const batch = dealtBatch();
    batch.addDealing(one, idOf('another'));
    batch.answer(two, six, false);
    batch.answer(two, six, true);
    expect(batch.liars).toEqual([1, 2]);
    expect(batch.select()?.dealers).toEqual([3, 4, 5]);
    batch.answer(three, six, false);
    expect(batch.select()).toBeNull();
  });

  it('gives the same selection regardless of the order and repetition of events', async () => {
    const pair = fc.tuple(fc.constantFrom(...indexes(1, 5)), fc.constantFrom(...indexes(3, 7)));
    const event = fc.record({ pair, kind: fc.nat(4) });
    const apply = (batch: DealtBatch, { pair: [dealer, recipient], kind }: { pair: GuardianIndex[]; kind: number }) => {
      if (kind === 0) batch.acknowledge(dealer!, recipient!);
      else if (kind === 1) batch.complain(dealer!, recipient!);
      else if (kind === 2) batch.addDealing(dealer!, idOf(`of ${String(dealer)}`));
      else batch.answer(dealer!, recipient!, kind === 3);
    };
    const shuffled = fc
      .array(event, { maxLength: 60 })
      .chain((events) => fc.tuple(fc.constant(events), fc.shuffledSubarray(events, { minLength: events.length })));
    await fc.assert(
      fc.property(shuffled, ([events, others]) => {
        const [first, second] = [dealtBatch(indexes(1, 3)), dealtBatch(indexes(1, 3))];
        for (const each of events) apply(first, each);
        for (const each of [...others, ...events]) apply(second, each);
        expect([second.select(), second.liars]).toEqual([first.select(), first.liars]);
      }),
    );
  });

  it('finds a selection for all honest new guardians despite bad dealings and false complaints', async () => {
    // Honest dealers answer every complaint rightly; one honest guardian may have died on either side.
    await fc.assert(
      fc.property(fc.nat(2 ** 10), fc.nat(2 ** 10), (claims, lies) => {
        const batch = dealtBatch(indexes(2, 4), indexes(3, 6));
        batch.addDealing(one, idOf('lie'));
        for (const [at, recipient] of indexes(3, 7).entries()) {
          if (recipient !== seven && ((lies >> at) & 1) === 1) batch.complain(one, recipient);
          else if (recipient !== seven) batch.acknowledge(one, recipient);
          if (((claims >> at) & 1) === 0) continue;
          // Guardian 7 lies: it complains of whom it likes.
          const accused = indexes(2, 4)[at % 3]!;
          batch.complain(accused, seven);
          batch.answer(accused, seven, true);
        }
        const selection = batch.select();
        expect(selection?.dealers).toHaveLength(3);
        expect(selection?.away.filter((index) => index !== seven)).toEqual([]);
      }),
    );
  });
});
