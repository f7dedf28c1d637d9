import { expect, it } from '@jest/globals';
import { isLeftBehind } from './is-left-behind.js';

it.each([
  ['https://current.example', false],
  ['https://former.example', true],
  ['https://given-up.example', true],
  ['http://127.0.0.1:4000', false],
])('asks to move the keys stored under %s: %s', (origin, expected) => {
  const guardians = [{ index: 2, name: 'Bo', contact: '', signingKey: '', urls: ['https://current.example/ward'] }];
  const formerGuardians = [{ name: 'Al', urls: ['https://former.example', 'https://current.example'] }];
  expect(isLeftBehind({ guardians, formerGuardians }, origin)).toBe(expected);
});
