import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import '@wardkeep/testing';
import { Besieged } from './hostile/besieged.js';
import { attacksByAsking } from './hostile/curious.js';
import { attacksByMembers } from './hostile/members.js';
import { attacksOnVetoes } from './hostile/refused-for-now.js';
import { attacksByStrangers, floodOfClaims } from './hostile/strangers.js';

/*
 * One federation stands all of it, one attack after the other, and is used during each: somebody enrols, somebody recovers. How
 * long that takes meanwhile is for `npm run bench -- hostile` to say: a test that is timed fails on a busy machine.
 */
describe('when a federation is attacked', () => {
  let besieged: Besieged | undefined;
  const siege = (): Besieged => {
    if (besieged === undefined) throw new Error('the federation was not founded');
    return besieged;
  };
  beforeAll(async () => {
    besieged = await Besieged.found();
  });
  afterAll(() => besieged?.federation.close());

  describe('by strangers', () => attacksByStrangers(siege));
  describe('by who asks', () => attacksByAsking(siege));
  describe('by those who may sign', () => attacksByMembers(siege));
  describe('in its vetoes', () => attacksOnVetoes(siege));

  describe('by who claims', () => floodOfClaims(siege));

  it('is used as before afterwards', () => expect(siege().use()).resolves.toBeUndefined());
});
