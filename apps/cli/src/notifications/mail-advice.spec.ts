import { expect, it } from '@jest/globals';
import { ownMailLines } from './mail-advice.js';

it('tells an owner with only a number that guardians will message her', () => {
  const text = ownMailLines('b', null, ['+254712345678']).join();
  expect(text).toContain('call or message +254712345678');
  expect(text).not.toContain('NO WARNING');
});

it('warns an owner whom nothing reaches', () => {
  expect(ownMailLines('b', null, []).join()).toMatch(/^NO WARNING: .*wardkeep mail set --backup b/);
});
