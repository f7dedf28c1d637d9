import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from '@jest/globals';
import { LIMITS, STATEMENT_SCHEMAS } from '@wardkeep/protocol/internal';
import { ROOT } from '#scripts/processes.mjs';
import { EVENTS, NODE_EVENTS } from './events.js';
import { STATEMENTS, TIMERS } from './exclusions.js';

it('has an event or a reason for every statement type, and for each person who could sign it', () => {
  const expected = Object.entries(STATEMENT_SCHEMAS).map(([type, schema]) => {
    const { role } = schema.shape.signer.shape;
    const isByPeople = ['owner', 'claimant'].some((each) => role.safeParse(each).success);
    return [type, isByPeople ? ['owner', 'thief', 'others'] : ['guardians']];
  });
  const listed = Object.entries(STATEMENTS).map(([type, signers]) => [type, Object.keys(signers)]);
  expect(Object.fromEntries(listed)).toEqual(Object.fromEntries(expected));
});

it('has an event or a reason for every timer', () => {
  const timers = Object.keys(LIMITS).filter((name) => name.endsWith('Seconds'));
  expect(Object.keys(TIMERS).sort()).toEqual(timers.sort());
});

it('names only events that exist, and all that sign something', () => {
  const entries = [...Object.values(STATEMENTS).flatMap(Object.values), ...Object.values(TIMERS)];
  const named = new Set([...entries.filter(Array.isArray).flat(), 'she dies', 'he steals her phone']);
  expect([...named].sort()).toEqual(Object.keys({ ...EVENTS, ...NODE_EVENTS }).sort());
});

it('keeps the events and the judge free of the product’s code', () => {
  const folder = join(ROOT, 'test/theft');
  const files = readdirSync(folder).filter((name) => /(?<!spec)\.ts$/.test(name));
  expect(files).toContain('judge.ts');
  expect(files.filter((name) => /from '(@wardkeep|\.\.)\//.test(readFileSync(join(folder, name), 'utf8')))).toEqual([]);
});
