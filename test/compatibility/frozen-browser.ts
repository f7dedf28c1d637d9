// A browser on the day of a release's freeze, with that release's nodes upgraded and today's app at a home.
import { cpSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Browser, BrowserContext, Page } from 'playwright-core';
import { listBuild } from '#scripts/list-build.mjs';
import { ROOT } from '#scripts/processes.mjs';
import { launchChromium } from '../browser/harness/chromium.js';
import { agreeOnHome } from '../e2e/harness/ceremony.js';
import { FrozenFederation } from './frozen-federation.js';
import { loadIndexedDb } from './indexed-db.js';
import type { Release } from './release-set.js';

export const GUARDIAN_PAGE = join(ROOT, 'apps/portal/guardian-page/dist');

const shiftClock = ({ shiftMs }: FrozenFederation): string =>
  `Date.now = ((now) => () => now() + ${String(shiftMs)})(Date.now);\n`;

/** Workers run no init scripts, so pages are served from a copy whose worker shifts its own clock. */
function copyWithShiftedWorker(frozen: FrozenFederation, built: string, name: string): string {
  const folder = frozen.world.path(name);
  rmSync(folder, { recursive: true, force: true });
  cpSync(built, folder, { recursive: true });
  const script = readdirSync(join(folder, 'assets')).find((each) => /^client\.worker.*\.js$/.test(each));
  if (script === undefined) throw new Error(`${built} has no worker`);
  const worker = join(folder, 'assets', script);
  writeFileSync(worker, shiftClock(frozen) + readFileSync(worker, 'utf8'));
  return folder;
}

export class FrozenBrowser {
  private constructor(
    readonly frozen: FrozenFederation,
    readonly browser: Browser,
    /** Serves today's app. The guardians have not signed it. */
    readonly home: string,
  ) {}

  /** Starts the guardians on SQLite, who serve today's page. */
  static async start(release: Release): Promise<FrozenBrowser> {
    const frozen = await FrozenFederation.unpack(release);
    try {
      const page = copyWithShiftedWorker(frozen, GUARDIAN_PAGE, 'page');
      for (const node of frozen.world.nodes)
        node.plan = { ...node.plan, environment: { ...node.plan.environment, WARDKEEP_PORTAL_APP: page } };
      await frozen.start(frozen.indexesOn('sqlite'));
      const app = copyWithShiftedWorker(frozen, join(ROOT, 'apps/portal/dist'), 'app');
      listBuild(app);
      const home = await frozen.world.serveApp(app);
      const rules = Object.entries(frozen.ports).map(([from, to]) => `MAP 127.0.0.1:${from} 127.0.0.1:${String(to)}`);
      return new FrozenBrowser(frozen, await launchChromium([`--host-resolver-rules=${rules.join()}`]), home);
    } catch (error) {
      await frozen.close();
      throw error;
    }
  }

  /** Makes the guardians serve another build from now on. @returns The folder that they serve. */
  serveAtGuardians(built: string): string {
    return copyWithShiftedWorker(this.frozen, built, 'page');
  }

  signHome(): Promise<void> {
    return agreeOnHome(
      this.frozen.indexesOn('sqlite').map((index) => this.frozen.at(index)),
      this.home,
    );
  }

  async newContext(): Promise<BrowserContext> {
    const context = await this.browser.newContext({ locale: 'en-GB' });
    context.setDefaultTimeout(Number(process.env.WARDKEEP_BROWSER_TIMEOUT_MS ?? 120_000));
    await context.addInitScript(shiftClock(this.frozen));
    return context;
  }

  /** Opens the page at `url` in a profile that has a frozen IndexedDB under that origin. */
  async openWith(name: string, url: string, context?: BrowserContext): Promise<Page> {
    const page = await (context ?? (await this.newContext())).newPage();
    await page.route(`${url}/blank`, (route) => route.fulfill({ contentType: 'text/html', body: '' }), { times: 1 });
    await page.goto(`${url}/blank`);
    await loadIndexedDb(page, JSON.parse(readFileSync(this.frozen.path('browser', name), 'utf8')) as never);
    await page.goto(`${url}/`);
    return page;
  }

  async close(): Promise<void> {
    await this.browser.close();
    await this.frozen.close();
  }
}
