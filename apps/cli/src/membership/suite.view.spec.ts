import { expect, it } from '@jest/globals';
import { configWith } from '../reshare/reshare.fixture.js';
import { configLines } from './config.view.js';
import { backupsBySuite, suiteStatusLines } from './suite.view.js';

const config = { ...configWith([1, 2, 3], 1), suite: 'wardkeep-1' } as const;

it('names the cards that keep a config at suite 1', () => {
  const guardians = config.guardians.map((each) => ({ ...each, offersSuite2: each.index !== 2 }));
  expect(configLines({ ...config, guardians }).join()).toContain('do not offer suite 2: Bruno.');
});

it('offers the switch in suite 1', () => {
  const lines = suiteStatusLines({ config }, backupsBySuite({ backups: 5, suite2Backups: 0 }));
  expect(lines.join()).toContain('--require-suite-2');
});

it('counts the backups of each suite', () => {
  const status = { config: { ...config, suite: 'wardkeep-2' } } as const;
  expect(suiteStatusLines(status, backupsBySuite({ backups: 5, suite2Backups: 2 }))).toEqual([
    'Suite 2 (post-quantum). Backups on this node: 3 with suite 1, 2 with suite 2.',
  ]);
});
