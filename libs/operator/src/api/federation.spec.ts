import { expect, it } from '@jest/globals';
import { proposeRequest } from './federation.js';

const faultsOf = (policies: object) =>
  proposeRequest
    .safeParse({ name: 'Valley', cards: ['card'], policies })
    .error?.issues.map(({ path }) => path.join('.'));

it.each(['recoveryDelaySeconds', 'inheritanceWaitingSeconds'])('proposes no %s that would not apply', (wait) => {
  expect(faultsOf({ [wait]: 43 })).toEqual([`policies.${wait}`]);
  expect(faultsOf({ [wait]: 7 * 86_400 })).toBeUndefined();
  expect(faultsOf({ [wait]: 43, trial: true })).toBeUndefined();
});
