import { afterEach, beforeEach, expect, it, jest } from '@jest/globals';
import type { LogService } from '../log/log.service.js';
import { IdleRhythmService } from './idle-rhythm.service.js';

let rhythm: IdleRhythmService;
let append: () => void;
beforeEach(async () => {
  jest.useFakeTimers();
  rhythm = new IdleRhythmService({
    onAppended: (listener: () => void) => (append = listener),
  } as unknown as LogService);
  await jest.advanceTimersByTimeAsync(125_000);
  for (const peer of [2, 3]) rhythm.notePullBy(peer);
});
afterEach(() => void jest.useRealTimers());

it('alternates pulls and probes every 15 seconds, for all peers together', () => {
  for (const peer of [2, 3])
    expect([rhythm.findPause(peer, 'probe', 1), rhythm.findPause(peer, 'pull', 1)]).toEqual([10_000, 25_000]);
});

it('keeps the ordinary interval for a peer whose requests do not arrive', async () => {
  expect(rhythm.findPause(4, 'pull', 1)).toBeNull();
  await jest.advanceTimersByTimeAsync(40_000);
  expect(rhythm.findPause(2, 'pull', 1)).toBeNull();
});

it('returns to the ordinary interval after a new statement', () => {
  append();
  expect(rhythm.findPause(2, 'pull', 1)).toBeNull();
});
