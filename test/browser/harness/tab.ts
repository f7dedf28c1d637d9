import type { Browser, BrowserContext, BrowserContextOptions, Locator, Page, Request } from 'playwright-core';

/** What a browser says when a node refuses or is gone; the page shows it to the person, and it is no fault of the page. */
const NETWORK = 'Failed to load resource: ';

/** Only ends a wait that would never end, so it allows for a busy machine. */
export const TIMEOUT_MS = Number(process.env.WARDKEEP_BROWSER_TIMEOUT_MS ?? 60_000);

/** Longer than any button must be held. A button compares the times of press and release, so a busy page makes no difference. */
export const HELD_MS = 1600;

/** A phone and a desktop, as screens are reviewed at. */
export const SIZES = Object.freeze({
  phone: Object.freeze({ width: 375, height: 812 }),
  desktop: Object.freeze({ width: 1280, height: 900 }),
});

/** Runs in a page. Spinners, progress fills and carets move even under reduced motion. */
function stopAnimations(): void {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(`
    .mantine-Loader-root::after { animation: none !important }
    .ward-hold-fill { transition: none !important }
    :root { caret-animation: manual }`);
  document.adoptedStyleSheets.push(sheet);
}

/** Runs in a page. A stored build would cost every test time, and hide its files from `route`. Other workers are unaffected. */
export function storeNoBuild(): void {
  const { serviceWorker } = navigator as Partial<Navigator>;
  if (serviceWorker === undefined) return;
  const register = serviceWorker.register.bind(serviceWorker);
  serviceWorker.register = (url, options) =>
    String(url).endsWith('offline-worker.js') ? Promise.reject(new Error('not in this test')) : register(url, options);
}

/** A browser of one person, in which every page is watched: what it complains about fails the test. */
export class Person {
  /** Errors of console and scripts, and violations of the content security policy. */
  readonly pageErrors: string[] = [];
  /** Every request to a host that is not this machine. */
  readonly externalRequests: string[] = [];

  private constructor(readonly context: BrowserContext) {}

  /**
   * Opens a browser with nothing in it.
   *
   * @param browser - the running one
   * @param options - size, colours, language. The app is stored on the device only with `serviceWorkers: 'allow'`
   */
  static async with(browser: Browser, options: BrowserContextOptions = {}): Promise<Person> {
    // Without a graphics card, every frame of a transition is painted by the processor.
    const defaults = { viewport: SIZES.desktop, locale: 'en-GB', reducedMotion: 'reduce' } as const;
    const context = await browser.newContext({ ...defaults, ...options });
    context.setDefaultTimeout(TIMEOUT_MS);
    await context.addInitScript(stopAnimations);
    if (options.serviceWorkers === undefined) await context.addInitScript(storeNoBuild);
    const person = new Person(context);
    context.on('console', (message) => {
      if (message.type() === 'error' && !message.text().startsWith(NETWORK)) {
        person.pageErrors.push(message.text());
      }
    });
    context.on('weberror', (error) => void person.pageErrors.push(error.error().message));
    context.on('request', (request) => person.#look(request));
    return person;
  }

  /**
   * Opens a tab.
   *
   * @param url - address
   */
  async open(url: string): Promise<Page> {
    const page = await this.context.newPage();
    await page.goto(url);
    return page;
  }

  /** Closes a tab and opens its address again, as somebody does who comes back. */
  reopen(page: Page): Promise<Page> {
    return this.replace(page, page.url());
  }

  /**
   * Closes a tab and opens another. The new tab exists first, which keeps the renderer process and its compiled scripts.
   *
   * @param url - address; the tab stays blank without one
   */
  async replace(page: Page, url?: string): Promise<Page> {
    const next = await this.context.newPage();
    await page.close();
    if (url !== undefined) await next.goto(url);
    return next;
  }

  #look(request: Request): void {
    const { protocol, hostname, origin } = new URL(request.url());
    if (/^(data|blob|chrome-error):$/.test(protocol)) return;
    if (hostname !== '127.0.0.1' && hostname !== 'localhost') this.externalRequests.push(origin);
  }
}

/**
 * Holds a button until it acts.
 *
 * @param part - where it is
 * @param name - its text
 */
export async function hold(part: Page | Locator, name: string | RegExp): Promise<void> {
  await part.getByRole('button', { name }).click({ delay: HELD_MS });
}

/**
 * Holds a button for less time than it needs. Press and release are sent together with their timestamps, so that a stall of the
 * test cannot lengthen the hold.
 *
 * @param name - its text
 */
export async function pressBriefly(page: Page, name: string, heldMs: number): Promise<void> {
  const button = page.getByRole('button', { name });
  await button.hover();
  const box = await button.boundingBox();
  if (box === null) throw new Error(`${name} is not shown`);
  const devTools = await page.context().newCDPSession(page);
  const click = { x: box.x + box.width / 2, y: box.y + box.height / 2, button: 'left', clickCount: 1 } as const;
  const now = Date.now();
  await Promise.all([
    devTools.send('Input.dispatchMouseEvent', { ...click, type: 'mousePressed', timestamp: (now - heldMs) / 1000 }),
    devTools.send('Input.dispatchMouseEvent', { ...click, type: 'mouseReleased', timestamp: now / 1000 }),
  ]);
}

/**
 * Presses a button that saves a file.
 *
 * @param page - where it is
 * @param name - its text
 * @returns what is in the file
 */
export async function textOfDownload(page: Page, name: string): Promise<string> {
  const saving = page.waitForEvent('download');
  await page.getByRole('button', { name }).click();
  const chunks: Buffer[] = [];
  for await (const chunk of await (await saving).createReadStream()) chunks.push(chunk as Buffer);
  return Buffer.concat(chunks).toString();
}
