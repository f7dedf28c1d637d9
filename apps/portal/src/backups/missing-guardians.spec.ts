import { describe, expect, it } from '@jest/globals';
import { TooFewGuardiansError } from '@wardkeep/client/internal';
import { missingFrom } from './missing-guardians.js';

const guardian = (index: number, name: string) => ({ index, name, contact: '', signingKey: '', urls: [] });
const federation = { guardians: [guardian(1, 'Ada'), guardian(3, 'Bo'), guardian(4, 'Cy')] };

describe('when an operation fails with too few guardians', () => {
  it('names those that are missing', () => {
    const outcomes = [
      { index: 1, kind: 'ok', value: '' },
      { index: 3, kind: 'skipped' },
      { index: 4, kind: 'skipped' },
    ] as const;
    expect(missingFrom(new TooFewGuardiansError('carry', 2, 1, outcomes), federation)).toEqual(['Bo', 'Cy']);
  });

  it('names nobody for other errors', () => {
    expect(missingFrom(new Error('no'), federation)).toEqual([]);
    expect(missingFrom({ missing: [1] }, federation)).toEqual([]);
  });
});
