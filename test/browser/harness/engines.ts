/** Starts Debian's Firefox ESR and WebKitGTK through WebDriver. Playwright drives only its own patched builds of them. */
import { spawn, type StdioOptions } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { createServer } from 'node:http';
import { createRequire } from 'node:module';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findFreePort } from '@wardkeep/testing/free-ports';
import { Capabilities, Key, WebDriver } from 'selenium-webdriver';
import type * as SeleniumHttp from 'selenium-webdriver/http.js';
import { findProgram } from '#scripts/test/prerequisites.mjs';
import { waitFor } from '../../e2e/harness/index.js';

// The module and its types have different paths, which only `require` reconciles.
const { Executor, HttpClient } = createRequire(import.meta.url)('selenium-webdriver/http') as typeof SeleniumHttp;

const HOST = '127.0.0.1';

/** Switches off Firefox's own use of the network, from its first moment. */
const FIREFOX_PREFERENCES = {
  'app.normandy.enabled': false,
  'app.update.disabledForTesting': true,
  'browser.newtabpage.enabled': false,
  'browser.region.network.url': '',
  'browser.safebrowsing.malware.enabled': false,
  'browser.safebrowsing.phishing.enabled': false,
  'browser.safebrowsing.provider.mozilla.updateURL': '',
  'browser.topsites.contile.enabled': false,
  'datareporting.healthreport.uploadEnabled': false,
  'datareporting.policy.dataSubmissionEnabled': false,
  'datareporting.usage.uploadEnabled': false,
  'dom.push.connection.enabled': false,
  'extensions.getAddons.cache.enabled': false,
  'extensions.systemAddon.update.enabled': false,
  'extensions.update.enabled': false,
  'media.gmp-manager.updateEnabled': false,
  'network.captive-portal-service.enabled': false,
  'network.connectivity-service.enabled': false,
  'network.dns.disablePrefetch': true,
  'network.proxy.allow_bypass': false,
  'network.proxy.failover_direct': false,
  'network.trr.mode': 5,
  'services.settings.server': 'data:,#remote-settings-dummy/v1',
  'telemetry.fog.test.localhost_port': -1,
  'toolkit.telemetry.server': '',
};

export interface Engine {
  readonly name: string;
  /** The driver comes first. */
  readonly programs: readonly [string, ...string[]];
  readonly env: NodeJS.ProcessEnv;
  /** The key that leads to the next part of a date field. */
  readonly dateSeparator: string;
  readonly capabilities: () => object;
}

export const ENGINES: readonly Engine[] = [
  {
    name: 'Firefox ESR',
    programs: ['geckodriver', 'firefox-esr'],
    dateSeparator: '',
    // Without the first, a release build ignores the preference for its settings server.
    env: { MOZ_DISABLE_NONLOCAL_CONNECTIONS: '1', MOZ_CRASHREPORTER_DISABLE: '1' },
    capabilities: () => ({
      'moz:firefoxOptions': { binary: findProgram('firefox-esr'), args: ['-headless'], prefs: FIREFOX_PREFERENCES },
    }),
  },
  {
    // Its MiniBrowser has no telemetry or updates, and no headless mode.
    name: 'WebKitGTK',
    programs: ['WebKitWebDriver', 'Xvfb'],
    dateSeparator: Key.TAB,
    env: { WEBKIT_DISABLE_COMPOSITING_MODE: '1', NO_AT_BRIDGE: '1', GTK_A11Y: 'none', GSETTINGS_BACKEND: 'memory' },
    capabilities: () => ({}),
  },
];

/** The browsers of one engine. Each has an empty profile, and a proxy that refuses every host but this machine. */
export class Browsers {
  /** What the proxy has refused. */
  readonly externalRequests: string[] = [];
  readonly #cleanUps: (() => Promise<unknown>)[] = [];

  constructor(private readonly engine: Engine) {}

  async start(): Promise<WebDriver> {
    const { programs, capabilities } = this.engine;
    const home = await mkdtemp(join(tmpdir(), 'wardkeep-browser-'));
    this.#cleanUps.push(() => rm(home, { recursive: true, force: true, maxRetries: 5 }));
    const proxy = await this.#startProxy();
    const env: NodeJS.ProcessEnv = {
      PATH: process.env.PATH,
      HOME: home,
      TMPDIR: home,
      LANG: 'en_US.UTF-8',
      http_proxy: proxy,
      https_proxy: proxy,
      no_proxy: `${HOST},localhost`,
      DBUS_SESSION_BUS_ADDRESS: 'disabled:',
      DBUS_SYSTEM_BUS_ADDRESS: 'disabled:',
      ...this.engine.env,
    };
    if (programs.includes('Xvfb')) {
      const screen = this.#run('Xvfb', ['-displayfd', '1', '-nolisten', 'tcp'], env, ['ignore', 'pipe', 'ignore']);
      env.DISPLAY = `:${String(await once(screen.stdout!, 'data')).trim()}`;
    }
    const port = await findFreePort();
    this.#run(programs[0], [`--host=${HOST}`, `--port=${port}`], env, 'ignore');
    const url = `http://${HOST}:${port}`;
    await waitFor(`${programs[0]} to listen`, () =>
      fetch(`${url}/status`).then(
        ({ ok }) => ok,
        () => false,
      ),
    );
    // Selenium's Builder could start Selenium Manager, which downloads drivers and sends statistics.
    const driver = WebDriver.createSession(new Executor(new HttpClient(url)), new Capabilities(capabilities()));
    await driver.getSession();
    this.#cleanUps.push(() => driver.quit());
    return driver;
  }

  /** Ends everything that was started, also if one step fails. */
  async close(): Promise<void> {
    const last = this.#cleanUps.pop();
    await last?.().finally(() => this.close());
  }

  #run(program: string, args: string[], env: NodeJS.ProcessEnv, stdio: StdioOptions) {
    const child = spawn(program, args, { env, stdio });
    const ended = once(child, 'exit');
    this.#cleanUps.push(() => {
      child.kill();
      return ended;
    });
    return child;
  }

  async #startProxy(): Promise<string> {
    const server = createServer();
    for (const event of ['request', 'connect']) {
      server.on(event, ({ url, socket }) => {
        this.externalRequests.push(url);
        socket.destroy();
      });
    }
    await once(server.listen(0, HOST), 'listening');
    this.#cleanUps.push(() => once(server.close(), 'close'));
    return `http://${HOST}:${(server.address() as AddressInfo).port}`;
  }
}
