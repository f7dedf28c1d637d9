import { afterEach, expect, it, jest } from '@jest/globals';
import { FakeClock } from '../../testing/fake-clock.js';
import type { PeerRepository } from './peer.repository.js';
import { PeerStatusService } from './peer-status.service.js';

const nothingStored = null as unknown as PeerRepository;

afterEach(() => {
  jest.restoreAllMocks();
});

it('signals the return of an unreachable peer that calls once, and again only after a response', () => {
  const status = new PeerStatusService(nothingStored, new FakeClock());
  const returned: number[] = [];
  status.onReturned((index) => returned.push(index));
  status.noteRequest(2);
  expect(returned).toEqual([]);
  for (let times = 0; times < 3; times++) {
    status.noteFailure(2);
    status.noteRequest(2);
  }
  status.noteFailure(3);
  status.noteRequest(3);
  expect(returned).toEqual([2, 3]);
  status.noteResponse(2);
  status.noteFailure(2);
  status.noteRequest(2);
  expect(returned).toEqual([2, 3, 2]);
});

it.each([
  [4, 15],
  [8, 15],
  [48, 90],
])('with %i unreachable peers, retries one that keeps calling every %i seconds', (peers, everySeconds) => {
  const status = new PeerStatusService(nothingStored, new FakeClock());
  let second = 0;
  jest.spyOn(performance, 'now').mockImplementation(() => second * 1000);
  const retriedAt: number[] = [];
  status.onReturned(() => retriedAt.push(second));
  for (let index = 1; index <= peers; index++) status.noteFailure(index);
  for (; second <= 2 * everySeconds; second++) status.noteRequest(1);
  expect(retriedAt).toEqual([0, everySeconds, 2 * everySeconds]);
});

it.each([5, -5])('forgets a peer’s outdated keys once its clock has moved by %i minutes', (minutes) => {
  const clock = new FakeClock();
  const status = new PeerStatusService(nothingStored, clock);
  status.noteKeys(2, true);
  expect(status.hasOutdatedKeys(2)).toBe(true);
  clock.time += minutes * 60_000;
  expect(status.hasOutdatedKeys(2)).toBe(false);
});
