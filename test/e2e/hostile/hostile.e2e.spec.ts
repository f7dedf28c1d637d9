// @tier full
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import '@wardkeep/testing';
import { FederationUnderAttack } from './federation-under-attack.js';
import { probingAttacks } from './probing-attacks.js';
import { insiderAttacks } from './insider-attacks.js';
import { vetoAttacks } from './veto-attacks.js';
import { outsiderAttacks, floodOfClaims } from './outsider-attacks.js';

/*
 * One federation faces every attack in turn, and must enrol and recover during each. Latency under attack is
 * measured by `npm run bench -- hostile`, because a timed test would fail on a busy machine.
 */
describe('when a federation is attacked', () => {
  let underAttack: FederationUnderAttack | undefined;
  const siege = (): FederationUnderAttack => {
    if (underAttack === undefined) throw new Error('the federation was not founded');
    return underAttack;
  };
  beforeAll(async () => {
    underAttack = await FederationUnderAttack.found();
  });
  afterAll(() => underAttack?.federation.close());

  describe('by strangers', () => outsiderAttacks(siege));
  describe('by probing for information', () => probingAttacks(siege));
  describe('by enrolled owners and a corrupt guardian', () => insiderAttacks(siege));
  describe('by attempts to bypass a veto or a rotation', () => vetoAttacks(siege));

  describe('by a flood of claims', () => floodOfClaims(siege));

  it('still enrols and recovers afterwards', () => expect(siege().use()).resolves.toBeUndefined());
});
