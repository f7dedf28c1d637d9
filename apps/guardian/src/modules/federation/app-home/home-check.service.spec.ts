import { describe, expect, it } from '@jest/globals';
import { LIMITS } from '@wardkeep/protocol/internal';
import { readFileSync } from 'node:fs';
import { APP_PAGE } from '../../../testing/test-home.js';
import { HomeCheckService, parseHome } from './home-check.service.js';

const REAL = { ...LIMITS, openEnrolment: false };
const GUARDIANS = [
  { name: 'Ada', urls: ['https://ada.example'] },
  { name: 'Ben', urls: ['https://ben.example', 'https://spare.example'] },
];

function check(url: string, { page = APP_PAGE, policies = {} } = {}): Promise<void> {
  const config = { file: { name: 'Ada', internetAdmin: { url: 'https://office.example' } } };
  const transport = { send: async () => ({ status: 200, bytes: Buffer.from(page) }) };
  return new HomeCheckService(config as never, transport as never).ensure(url, GUARDIANS, { ...REAL, ...policies });
}

describe('when a home is checked', () => {
  it.each([
    'https://ada.example/app',
    'https://spare.example',
    'https://admin.ben.example',
    'https://office.example',
    'http://127.0.0.1:8430',
  ])('throws HOME_HOST_REFUSED for %s, except in a trial', async (url) => {
    await expect(check(url)).rejects.toMatchObject({ code: 'HOME_HOST_REFUSED' });
    await expect(check(url, { policies: { trial: true } })).resolves.toBeUndefined();
  });

  it("accepts the app's own page, also from a minifier", async () => {
    const source = readFileSync(new URL('../../../../../portal/index.html', import.meta.url), 'utf8');
    for (const page of [source, '<meta name=application-name content=Wardkeep>'])
      await expect(check('https://app.example', { page })).resolves.toBeUndefined();
  });

  it.each([' App.Example/ ', 'https://app.example/index.html', 'https://app.example/#/backups'])(
    'reads "%s"',
    async (url) => {
      expect(await parseHome({ url, holder: 'Valley' })).toEqual({ url: 'https://app.example', holder: 'Valley' });
    },
  );
});
