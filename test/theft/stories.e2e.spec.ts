// @tier ci
import { expect, it } from '@jest/globals';
import { runInVirtualTime } from '../simulation/simulate.js';

/** Histories that the search finds, and that the rules still fail. */
const KNOWN_FAILURES = [
  ['he steals her phone; she dies; he names himself', 'Thief gets wallet'],
  ['he steals her phone; he names himself; she reports; the claim is rejected', 'Thief gets wallet'],
  ['he steals her phone; he names himself; 35 days pass; she recovers; she reports', 'Thief gets wallet'],
  ['he steals her phone; she recovers; she reports too early a date', 'Ben gets will'],
  ['she reports a mislaid phone; she names Dina; the claim is withdrawn', 'Cara gets wallet'],
  ['he steals her phone; she reports; her laptop enrols a seed; he replaces her seed', 'seed'],
  ['he steals her phone; he names himself in her old will; she reports', 'Thief gets old will'],
];

it.each(KNOWN_FAILURES)('still fails: %s', (events, failure) => {
  expect(runInVirtualTime('theft', ['--events', events]).output).toContain(failure);
});
