import { expect, it } from '@jest/globals';
import { findBlockingMailProvider } from '@wardkeep/operator';
import { MAIL_PROVIDERS } from './mail-providers.js';

it('suggests no provider that is known to drop warnings', () => {
  expect(MAIL_PROVIDERS.filter(({ host }) => findBlockingMailProvider(host) !== null)).toEqual([]);
});
