import { afterEach, describe, expect, it, jest } from '@jest/globals';
import { readFileSync } from 'node:fs';
import { proveByPasskey, withStepUp } from '../modules/auth/prove.js';
import { ApiError, call, PAGE_ERROR_CODES } from './request.js';

const mockFetch = (answer: () => Promise<Response>) => jest.spyOn(globalThis, 'fetch').mockImplementation(answer);
const requireStepUp = () => Promise.reject(new ApiError('STEP_UP_REQUIRED', 403, ''));

describe("when a page calls its node's API", () => {
  afterEach(() => {
    jest.restoreAllMocks();
  });

  it("throws UNREACHABLE for a network failure or a proxy's error page", async () => {
    mockFetch(() => Promise.reject(new TypeError('fetch failed')));
    await expect(call('me')).rejects.toMatchObject({ code: 'UNREACHABLE', status: 0 });
    mockFetch(async () => new Response('<h1>Bad gateway</h1>', { status: 502 }));
    await expect(call('me')).rejects.toMatchObject({ code: 'UNREACHABLE', status: 502 });
  });

  it('throws UNREACHABLE when the connection breaks during the response', async () => {
    const body = new ReadableStream({ pull: (stream) => stream.error(new TypeError('terminated')) });
    mockFetch(async () => new Response(body));
    await expect(call('me')).rejects.toMatchObject({ code: 'UNREACHABLE', status: 200 });
  });

  it('throws ANSWER_MALFORMED when the response does not match the schema', async () => {
    mockFetch(async () => Response.json({ name: 1 }));
    await expect(call('me')).rejects.toMatchObject({ code: 'ANSWER_MALFORMED' });
  });

  it('throws PASSKEY_CANCELLED when the browser returns no passkey assertion', async () => {
    mockFetch(async () => Response.json({ challengeId: 'AAAA', options: { challenge: 'AAAA' } }));
    await expect(proveByPasskey()).rejects.toMatchObject({ code: 'PASSKEY_CANCELLED' });
  });

  it('throws STEP_UP_CANCELLED if the operator declines the step-up, and otherwise retries', async () => {
    await expect(withStepUp(requireStepUp, async () => false)).rejects.toMatchObject({ code: 'STEP_UP_CANCELLED' });
    const work = jest.fn(requireStepUp).mockImplementationOnce(requireStepUp);
    work.mockImplementation(() => Promise.resolve('done') as never);
    await expect(withStepUp(work, async () => true)).resolves.toBe('done');
  });

  it.each(['en', 'es'])('has a message in %s for every error code that the page raises', (language) => {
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
