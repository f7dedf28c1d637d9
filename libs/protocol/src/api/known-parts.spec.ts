import { describe, expect, it } from '@jest/globals';
import { digestOfPart, omitKnownParts, partsOf, restoreKnownParts } from './known-parts.js';

const text = (name: string): string => name.repeat(500);
const claim = (name: string, status = 'vetoed') => ({ claim: text(name), status, openedAt: 1_900_000_000_000 });
const before = { health: text('h'), statements: ['m', 'e', 'p'].map(text), claims: [claim('a'), claim('b')] };
const parts = partsOf(before);
const sent = (response: object): unknown => JSON.parse(JSON.stringify(omitKnownParts(response, [...parts.keys()])));

describe('when a request lists the parts of the last response', () => {
  it('replaces each unchanged list by one reference, and never a fresh proof', () => {
    const reference = { $known: expect.stringMatching(/^[\w-]{43}$/) };
    expect(sent(before)).toEqual({ health: text('h'), statements: reference, claims: reference });
  });

  it('sends of a changed list only its outline and its new texts', () => {
    expect(sent({ claims: [claim('a'), claim('c')] })).toEqual({
      claims: [{ ...claim('a'), claim: { $known: digestOfPart(text('a')) } }, claim('c')],
    });
  });

  it.each([
    ['nothing', {}],
    ['a new claim', { claims: [...before.claims, claim('c', 'open')] }],
    ['another status', { claims: [claim('a'), claim('b', 'waiting')] }],
    ['a further member of a claim', { claims: [claim('a'), { ...claim('b'), isDateMoving: true }] }],
    ['a claim less', { claims: [claim('a')] }],
    ['another order', { claims: before.claims.toReversed() }],
    ['a lost statement', { statements: before.statements.slice(1) }],
    ['an emptied list', { claims: [] }],
    ['a list that has moved', { claims: [], deaths: before.claims }],
    ['a text that spells an outline', { statements: [JSON.stringify([...parts.values()].at(-1))] }],
  ])('restores the whole response after %s has changed', (_change, change) => {
    const after = { ...before, ...change };
    expect(restoreKnownParts(sent(after), parts, Infinity)).toEqual(after);
  });
});

it('leaves nothing out for a request without digests', () => {
  expect(omitKnownParts(before)).toBe(before);
});

describe('when a response cannot be restored', () => {
  const reference = { $known: digestOfPart(text('a')) };
  it.each([
    ['a part that was not listed', { claims: { $known: digestOfPart(text('x')) } }],
    ['a reference that is no digest', { claims: { $known: 7 } }],
    ['references for more than the limit', { statements: Array<unknown>(30).fill(reference) }],
    ['deep nesting', { claims: JSON.parse(`${'['.repeat(40)}${']'.repeat(40)}`) as unknown }],
  ])('rejects %s', (_fault, response) => {
    expect(restoreKnownParts(response, parts, 10_000)).toBeNull();
  });
});
