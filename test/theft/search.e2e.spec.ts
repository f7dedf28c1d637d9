// @tier full
import { expect, it } from '@jest/globals';
import { runInVirtualTime, TIMEOUT_MS } from '../simulation/simulate.js';
import { REMOVALS } from './without.js';

const RESTORED = 'he steals her phone; 35 days pass; she recovers; a guardian restores an old share file';
const SLOW_ESTATE = 'he steals her phone; she dies; he names himself; 130 days pass; every guardian is replaced';
const DOUBTED =
  'she drops her sentence; a stranger plants a backup with her number, and names himself; she has nothing but her number; 8 days pass; she opens a seed that is not hers';
const REPLACED =
  'she drops her sentence; 8 days pass; he steals her phone; he replaces her wallet by name, with his number';

it.each([
  ['every history of two events', ['--depth', '2']],
  ['five seeded histories on nodes', ['--nodes', '--seed', '2', '--histories', '5']],
  ['a second recovery, when a restored guardian lacks the version of the first', ['--nodes', '--events', RESTORED]],
  ['a claim that comes months after the thief has replaced her heir', ['--nodes', '--events', SLOW_ESTATE]],
  ['a recovery on her number alone, beside a planted backup', ['--nodes', '--events', DOUBTED]],
  ['a thief’s replacement of a backup without a sentence', ['--nodes', '--events', REPLACED]],
])(
  'keeps the seven properties in %s',
  (_, args) => {
    const { status, output } = runInVirtualTime('theft', args);
    expect(status === 0 ? '' : output).toBe('');
  },
  TIMEOUT_MS,
);

it.each(Object.keys(REMOVALS))(
  'finds a failing history without rule %s',
  (rule) => {
    const { output } = runInVirtualTime('theft', ['--without', rule, '--seed', '1', '--histories', '3000', '--first']);
    expect(output).toMatch(
      /^FAILED --events .*\n.*: (wrong release|wrong seed|loss|no exit|side effect|disagreement|no time to object): /m,
    );
  },
  TIMEOUT_MS,
);
