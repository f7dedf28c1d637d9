import type { Browser, Page } from 'playwright-core';
import { Person, SIZES } from './index.js';

/** A phone that can make passkeys. */
export async function openPhone(browser: Browser, url: string) {
  const permissions = ['clipboard-read', 'clipboard-write'];
  const person = await Person.with(browser, { viewport: SIZES.phone, hasTouch: true, permissions });
  const page: Page = await person.open(url);
  const devTools = await person.context.newCDPSession(page);
  await devTools.send('WebAuthn.enable');
  const abilities = {
    protocol: 'ctap2',
    hasResidentKey: true,
    hasUserVerification: true,
    isUserVerified: true,
  } as const;
  const attach = (transport: 'internal' | 'usb') =>
    devTools.send('WebAuthn.addVirtualAuthenticator', { options: { ...abilities, transport } });
  const builtIn = await attach('internal');
  return {
    page,
    tap: (name: string | RegExp) => page.getByRole('button', { name, exact: true }).tap(),
    plugInSecurityKey: (): Promise<unknown> => attach('usb'),
    losePasskeys: (): Promise<unknown> => devTools.send('WebAuthn.removeVirtualAuthenticator', builtIn),
  };
}
export type Phone = Awaited<ReturnType<typeof openPhone>>;
