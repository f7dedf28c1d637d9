import { describe, expect, it } from '@jest/globals';
import { DAY, START } from '../story.fixture.js';
import { defaultDelayEnd, findWaitStart } from './restarts.js';

describe('the start of a wait', () => {
  it('depends on the approvals alone without a commit or a restart', () => {
    expect(findWaitStart(null, [], () => START + 31 * DAY)).toStrictEqual({});
  });
});

describe("the federation's delay of ten days", () => {
  it.each([
    ['starts again after a restart in its last moment', 10 * DAY - 1, 20 * DAY - 1],
    ['stays over after a restart at its end', 10 * DAY, 10 * DAY],
  ])('%s', (_, restart, end) => {
    expect(defaultDelayEnd(START, 10 * 86_400, [START + restart])).toBe(START + end);
  });
});
