import { describe, expect, it } from '@jest/globals';
import * as fc from 'fast-check';
import { collectFrame, framesOf, MAX_FRAMES, textOf, type Collected } from './frames.js';

const exported = fc.string({
  unit: fc.constantFrom('A', 'Z', '2', '7'),
  minLength: 1,
  maxLength: 5000,
  size: 'max',
});
const collect = (frames: readonly string[], from: Collected | null = null): Collected | null =>
  frames.reduce(collectFrame, from);

describe('when a text is split into QR frames', () => {
  it('is reassembled from frames in any order, with duplicates', async () => {
    const shuffled = exported.chain((text) => {
      const frames = [...framesOf(text)];
      const again = fc.array(fc.constantFrom(...frames), { maxLength: 9 });
      return fc.tuple(fc.constant(text), again, fc.shuffledSubarray(frames, { minLength: frames.length }));
    });
    await fc.assert(
      fc.property(shuffled, ([text, again, all]) => expect(textOf(collect([...again, ...all]))).toBe(text)),
    );
  });

  it('has frames of at most 720 characters', async () => {
    await fc.assert(
      fc.property(exported, (text) => {
        const lengths = framesOf(text).map((frame) => frame.length);
        expect(lengths).toHaveLength(Math.ceil(text.length / 700));
        expect(Math.max(...lengths)).toBeLessThanOrEqual(720);
      }),
    );
  });

  it('has no frames if it needs more than MAX_FRAMES', () => {
    expect(framesOf('A'.repeat(700 * MAX_FRAMES))).toHaveLength(MAX_FRAMES);
    expect(framesOf('A'.repeat(700 * MAX_FRAMES + 1))).toEqual([]);
  });
});

describe('when other codes are scanned during a transfer', () => {
  const frames = framesOf('AB27'.repeat(400));
  const some = collect(frames.slice(0, 2));
  const [first = ''] = frames;

  it('ignores anything that is not a frame of this transfer', async () => {
    await fc.assert(
      fc.property(fc.string(), (read) => {
        expect(collectFrame(some, read)).toBe(some);
        expect(collectFrame(null, read)).toBeNull();
      }),
    );
    await fc.assert(fc.property(exported, (text) => expect(collect(framesOf(text), some)).toBe(some)));
  });

  it.each([
    ['an index beyond the count', first.replace('/1/3/', '/4/3/')],
    ['index zero', first.replace('/1/3/', '/0/3/')],
    ['a count above the maximum', first.replace('/1/3/', '/1/201/')],
    ['an oversized part', `${first}A`],
    ['another version', first.replace('WT2', 'WT3')],
  ])('ignores a frame with %s', (_, read) => {
    expect(collectFrame(some, read)).toBe(some);
    expect(collectFrame(null, read)).toBeNull();
  });

  it('ignores a frame with a different count', () => {
    expect(collectFrame(some, first.replace('/1/3/', '/3/4/'))).toBe(some);
  });

  it('returns no text before the last frame, and restarts if a frame was forged', () => {
    expect(textOf(null)).toBeNull();
    expect(textOf(some)).toBeNull();
    expect(collect([first.replace('AB27', 'AB26'), ...frames])).toBeNull();
  });
});

describe('when one scan of a frame is damaged', () => {
  it('gives the original text after further rounds, or keeps waiting, but never another text', async () => {
    const text = 'AB27'.repeat(400);
    const frames = framesOf(text);
    const edits = fc.tuple(fc.nat(2), fc.oneof(fc.nat(20), fc.nat(700)), fc.nat(2), fc.string({ maxLength: 2 }));
    const outcomes = (await fc.sample(edits, { seed: 1, numRuns: 300 })).map(([which, at, removed, added]) => {
      const frame = frames[which] ?? '';
      const damaged = `${frame.slice(0, at)}${added}${frame.slice(at + removed)}`;
      const collected = collect([damaged, ...frames, ...frames]);
      expect(collected?.parts.size ?? 0).toBeLessThanOrEqual(frames.length);
      return textOf(collected);
    });
    expect(new Set(outcomes)).toEqual(new Set([text, null]));
  });
});
