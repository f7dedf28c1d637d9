import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import '@wardkeep/testing';
import { Besieged } from './hostile/besieged.js';
import { attacksByAsking } from './hostile/curious.js';
import { attacksByMembers } from './hostile/members.js';
import { attacksOnVetoes } from './hostile/refused-for-now.js';
import { attacksByStrangers, floodOfClaims } from './hostile/strangers.js';

/*
 * One federation faces every attack in turn, and must enrol and recover during each. Latency under attack is
 * measured by `npm run bench -- hostile`, because a timed test would fail on a busy machine.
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
  describe('by probing for information', () => attacksByAsking(siege));
  describe('by enrolled owners and a corrupt guardian', () => attacksByMembers(siege));
  describe('by attempts to bypass a veto or a rotation', () => attacksOnVetoes(siege));

  describe('by a flood of claims', () => floodOfClaims(siege));

  it('still enrols and recovers afterwards', () => expect(siege().use()).resolves.toBeUndefined());
});
