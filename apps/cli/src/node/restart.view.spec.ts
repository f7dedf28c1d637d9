import { expect, it } from '@jest/globals';
import { restartLines } from './restart.view.js';

it('warns only while the node runs another release than the installed one', () => {
  expect(restartLines('1.2.3', '1.2.3+1a2b3c4d')).toEqual([]);
  expect(restartLines('1.2.3', '1.3.0+1a2b3c4d')).toEqual([
    expect.stringMatching(/^Version 1\.3\.0 .* restart the node/),
  ]);
});
