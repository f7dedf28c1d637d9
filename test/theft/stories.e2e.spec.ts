// @tier ci
import { expect, it } from '@jest/globals';
import { runInVirtualTime } from '../simulation/simulate.js';

/** The shortest histories in which the search has found a fault of the rules or of the judge. */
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
  'he steals her phone; he recovers her wallet under his own name; she reports; he replaces her wallet; 130 days pass',
  'she has left her wallet to her relative, but years later; he steals her phone; he names himself; 35 days pass; she recovers; she reports',
  'her will named Ben beside Cara until the divorce; he steals her phone; she reports too early a date; she recovers',
  'he steals her phone; she dies; he reports her phone as his, and recovers her wallet under his own name; Ben gets a date before the divorce in spite of the warning',
  'her phone’s next holder enrols and reports it',
  'she deletes her will; he steals her phone; he replaces her will',
  'he steals her phone; she recovers; she reports too early a date; she takes over her will; he steals her phone; he replaces her will; she recovers; she reports',
  'he steals her phone; he reports her phone as his, and recovers her wallet under his own name; she reports; he renames her wallet; 130 days pass; every guardian is replaced',
  'he steals her phone; he renames her wallet; she names Dina; she reports',
  'he steals her phone; she dies; he deletes her wallet; 130 days pass',
  'he steals her phone; he adds himself; 35 days pass; she recovers; she reports; she adds a granddaughter',
  'he steals her phone; he adds himself; 35 days pass; she recovers; she adds a granddaughter; she reports',
  'he steals her phone; she names Dina; 35 days pass; she recovers; she reports',
  'he steals her phone; he names himself in her will; she reports; she takes over her will; she answers her new phone’s questions',
  'he steals her phone; he deletes her will; he deletes her wallet; 130 days pass; Hugo dies, and his heirs report the phone that they shared; she reports; her laptop enrols a seed',
  'she deletes her will; she deletes her wallet; she has guardians erase what she closed; he steals her phone; he names himself in her old will; Hugo dies, and his heirs report the phone that they shared; she reports; her laptop enrols a seed',
  'he steals her phone; he names himself; 35 days pass; she recovers; she names Cara; 35 days pass',
  'he steals her phone; Ben reports her dead and her phone stolen; he names himself in her old will; she dies; Cara claims; Cara has the key overridden as early as possible',
  'he steals her phone; he names himself; 35 days pass; she recovers; she reports; she dies; he steals her phone; he replaces her wallet and keeps Cara',
  'he steals her phone; he names himself; 35 days pass; she recovers; she reports; he steals her phone; he replaces her wallet',
  'she dies; guardians override her key for Ben from a mistyped day of death, and correct that day',
  'he steals her phone; he names himself in her will; she takes over her will; she answers her new phone’s questions',
  'he steals her phone; he adds himself; she dies; he replaces her wallet and keeps Cara',
  'she has left her wallet to her relative, but years later; he steals her phone; he names himself; she adds a granddaughter',
  'he steals her phone; he names himself; she recovers; she reports and forgets her former name; he steals her phone; he adds himself',
  'he steals her phone; he names himself; she recovers; she names Dina; she reports and forgets her former name; she dies; he steals her phone; he adds himself',
  'he steals her phone; he recovers her wallet under his own name; she reports too early a date; she recovers without renewing; she dies; he steals her phone; he deletes her wallet',
  'he steals her phone; he reports her phone as his, and recovers her wallet under his own name; she reports and forgets her former name; she recovers without renewing; he steals her phone; he shuts heirs out',
  'he steals her phone; he names himself; he deletes her will; she adds a granddaughter; she recovers; she reports too early a date',
  'she drops her sentence; 8 days pass; she claims, and waits; he steals her phone; he replaces her wallet by name, with his number',
  'he steals her phone; he reports her phone as his, and recovers her wallet under his own name; he replaces her wallet by name, with her number; she opens a seed that is not hers',
  'she drops her sentence; she dies; her wallet updates itself unattended; he steals her phone',
];

it.each(STORIES)('keeps the seven properties when %s', (events) => {
  const { output } = runInVirtualTime('theft', ['--events', events]);
  expect(output).toContain('2 of 2 histories passed');
});
