import { afterEach, describe, expect, it, jest } from '@jest/globals';
import { readFileSync } from 'node:fs';
import * as z from 'zod';
import { proveByPasskey, withStepUp } from '../modules/auth/prove.js';
import { ApiError, call, PAGE_ERROR_CODES } from './request.js';

const answering = (answer: () => Promise<Response>) => jest.spyOn(globalThis, 'fetch').mockImplementation(answer);
const required = () => Promise.reject(new ApiError('STEP_UP_REQUIRED', 403, ''));

describe('when a page asks its node', () => {
  afterEach(() => {
    jest.restoreAllMocks();
  });

  it('throws UNREACHABLE when nobody answers, or somebody who is no node', async () => {
    answering(() => Promise.reject(new TypeError('fetch failed')));
    await expect(call('me', z.unknown())).rejects.toMatchObject({ code: 'UNREACHABLE', status: 0 });
    answering(async () => new Response('<h1>Bad gateway</h1>', { status: 502 }));
    await expect(call('me', z.unknown())).rejects.toMatchObject({ code: 'UNREACHABLE', status: 502 });
  });

  it('throws ANSWER_MALFORMED when the answer does not fit', async () => {
    answering(async () => Response.json({ name: 1 }));
    await expect(call('me', z.object({ name: z.string() }))).rejects.toMatchObject({ code: 'ANSWER_MALFORMED' });
  });

  it('throws PASSKEY_CANCELLED when the device gives no proof', async () => {
    answering(async () => Response.json({ challengeId: 'AAAA', options: { challenge: 'AAAA' } }));
    await expect(proveByPasskey()).rejects.toMatchObject({ code: 'PASSKEY_CANCELLED' });
  });

  it('throws STEP_UP_CANCELLED when the person would rather not, else does the work again', async () => {
    await expect(withStepUp(required, async () => false)).rejects.toMatchObject({ code: 'STEP_UP_CANCELLED' });
    const work = jest.fn(required).mockImplementationOnce(required);
    work.mockImplementation(() => Promise.resolve('done') as never);
    await expect(withStepUp(work, async () => true)).resolves.toBe('done');
  });

  it.each(['en', 'es'])('has words in %s for what the page itself finds wrong', (language) => {
    const titled = [`../messages/errors.${language}.json`, `../../../../libs/ui/src/messages/${language}.json`].flatMap(
      (path) => {
        const text = readFileSync(new URL(path, import.meta.url), 'utf8');
        const { errors } = JSON.parse(text) as { errors: Record<string, { title: string }> };
        return Object.keys(errors);
      },
    );
    expect(titled).toEqual(expect.arrayContaining([...PAGE_ERROR_CODES]));
  });
});
