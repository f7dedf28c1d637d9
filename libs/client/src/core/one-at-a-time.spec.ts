import { describe, expect, it } from '@jest/globals';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { oneSavingAtATime } from './one-at-a-time.js';
import { memoryStore } from './state/store.js';

const secret = (text: string) => ({ secrets: [{ bytes: SecretBytes.from(utf8(text)) }], salt: Uint8Array.of(1) });

/** Calls whose work lasts until `finish`, and then yields its number or fails. */
function calls(failure?: Error) {
  const store = memoryStore();
  const log: string[] = [];
  let finish = (): void => undefined;
  const finished = new Promise<void>((resolve) => (finish = resolve));
  let count = 0;
  const call = (request: unknown, signal?: AbortSignal) =>
    oneSavingAtATime({ store, signal }, ['enrol', request], async () => {
      const number = ++count;
      log.push(`begin ${String(number)}`);
      await finished;
      log.push(`end ${String(number)}`);
      signal?.throwIfAborted();
      if (failure !== undefined) throw failure;
      return number;
    });
  return { call, finish, log };
}

describe('when calls overlap on one store', () => {
  it('gives a double tap the result of the first, and runs a later repeat itself', async () => {
    const { call, finish } = calls();
    const both = Promise.all([call(secret('seed')), call({ ...secret('seed'), label: undefined })]);
    finish();
    expect([...(await both), await call(secret('seed'))]).toEqual([1, 1, 2]);
  });

  it('takes another document of the same size for another call', async () => {
    const { call, finish } = calls();
    const front = new Blob(['front']);
    const all = Promise.all([front, front, new Blob(['photo'])].map((bytes) => call({ bytes })));
    finish();
    expect(await all).toEqual([1, 1, 2]);
  });

  it('gives it the failure of the first, so that one enrolment is left to resume', async () => {
    const reason = new Error('too few guardians');
    const { call, finish, log } = calls(reason);
    const both = Promise.allSettled([call(secret('seed')), call(secret('seed'))]);
    finish();
    expect(await both).toMatchObject([{ reason }, { reason }]);
    expect(log).toEqual(['begin 1', 'end 1']);
  });

  it.each([
    ['secret', secret('deed')],
    ['byte', { ...secret('seed'), salt: Uint8Array.of(2) }],
    ['member', { ...secret('seed'), label: 'other' }],
    ['list', { ...secret('seed'), secrets: [...secret('seed').secrets, ...secret('seed').secrets] }],
  ])('runs a call with another %s after the first', async (_, other) => {
    const { call, finish, log } = calls();
    const both = Promise.all([call(secret('seed')), call(other)]);
    finish();
    expect(await both).toEqual([1, 2]);
    expect(log).toEqual(['begin 1', 'end 1', 'begin 2', 'end 2']);
  });

  it('runs the second tap if the first is aborted', async () => {
    const { call, finish } = calls();
    const first = new AbortController();
    const both = Promise.allSettled([call('seed', first.signal), call('seed')]);
    first.abort();
    finish();
    expect(await both).toMatchObject([{ status: 'rejected' }, { status: 'fulfilled' }]);
  });

  it.each(['seed', 'other'])('ends the wait of an aborted call for %s at once, and never runs it', async (request) => {
    const { call, finish, log } = calls();
    const second = new AbortController();
    const [running, waiting] = [call('seed'), call(request, second.signal)];
    second.abort(new Error('cancelled'));
    await expect(waiting).rejects.toThrow('cancelled');
    finish();
    expect([await running, await call('last')]).toEqual([1, 2]);
    expect(log).toHaveLength(4);
  });
});
