// @tier ci
import { expect, it } from '@jest/globals';
import { runInVirtualTime } from '../simulation/simulate.js';

/** The shortest histories in which the search has found a fault of the rules. */
const STORIES = [
  'he steals her phone; she dies; he names himself',
  'he steals her phone; he names himself; she reports; the claim is rejected',
  'he steals her phone; he names himself; 35 days pass; she recovers; she reports',
  'he steals her phone; she recovers; she reports too early a date',
  'she reports a mislaid phone; she names Dina; the claim is withdrawn',
  'he steals her phone; she reports; her laptop enrols a seed; he replaces her seed',
  'he steals her phone; he names himself in her old will; she reports and forgets her former name',
  'he steals her phone; he replaces her wallet; she reports; she recovers without renewing',
  'he steals her phone; he names himself; 35 days pass; she reports too late a date; she recovers; she reports',
];

it.each(STORIES)('keeps the five properties when %s', (events) => {
  const { output } = runInVirtualTime('theft', ['--events', events]);
  expect(output).toContain('2 of 2 histories passed');
});
