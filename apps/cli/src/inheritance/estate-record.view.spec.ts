import { expect, it } from '@jest/globals';
import type { EstateRecord } from '@wardkeep/protocol/internal';
import { estateLines } from './estate-record.view.js';

const BRUNO = { givenNames: 'Bruno', surname: 'Frei', dateOfBirth: '1980-05-01' };
const release = { claim: 'other', to: BRUNO, at: 0, by: [{ name: 'Ada' }], isComplete: true };

function textOf(item: object): string {
  const items = [{ backupId: 'b', committedAt: 0, state: 'ready', opensAt: null, releases: [], ...item }];
  const lists = { reportedBy: [], words: [], deceased: [], evidence: [], votes: [] };
  return estateLines({ ...lists, asOf: 0, claimant: null, items } as unknown as EstateRecord).join('\n');
}

it('names who has an item, and does not call some parts a release', () => {
  expect(textOf({ releases: [release] })).toContain(': released to Bruno Frei (born 1980-05-01) under another claim');
  expect(textOf({ releases: [{ ...release, isComplete: false }] })).toMatch(/partly released .* do not open it/);
});

it('says that nobody has an item only if the guardians know that', () => {
  expect(textOf({})).toContain('Not released to any heir.');
  expect(textOf({ mayLackReleases: true })).not.toContain('Not released');
});
