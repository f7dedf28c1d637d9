import { expect, it } from '@jest/globals';
import { postQuantumProtectionOf } from '@wardkeep/protocol/internal';
import { postQuantumAdvice, postQuantumLines } from './post-quantum.view.js';

const textOf = (backup: Parameters<typeof postQuantumLines>[0]): string =>
  [...postQuantumLines(backup), ...postQuantumAdvice([backup])].join();

it.each([
  ['wardkeep-1', 1, 'wardkeep-1', 'unavailable', []],
  ['wardkeep-1', 3, 'wardkeep-2', 'renewable', ['renew --backup b', 'stay exposed', 'no outside audit']],
  ['wardkeep-2', 2, 'wardkeep-2', 'this-version', ['stay exposed', 'no outside audit']],
  ['wardkeep-2', 1, 'wardkeep-2', 'from-start', ['no outside audit']],
] as const)(
  'shows a %s backup of version %i in a %s federation as %s',
  (suite, backupVersion, federation, state, advice) => {
    const postQuantum = postQuantumProtectionOf({ suite, backupVersion }, federation);
    expect(postQuantum).toBe(state);
    const text = textOf({ backupId: 'b', takenOver: null, postQuantum });
    expect(['renew --backup b', 'stay exposed', 'no outside audit'].filter((each) => text.includes(each))).toEqual(
      advice,
    );
  },
);

it.each([{ deletedFrom: 1 }, { replacedBy: 2 }, { takenOver: { at: 1, approvals: 2 } }])(
  'offers no renewal with %j',
  (change) => {
    expect(textOf({ backupId: 'b', takenOver: null, postQuantum: 'renewable', ...change })).toBe('');
  },
);
