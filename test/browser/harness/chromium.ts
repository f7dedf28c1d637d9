import { chromium, type Browser, type BrowserContext } from 'playwright-core';
import { findChromium, findProgram } from '#scripts/test/prerequisites.mjs';

/** Keeps the browser from using the network by itself. */
const FLAGS = [
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
];

/** Pages live for seconds, which is too short for optimising compilers and early garbage collection to pay off. */
const V8_FLAGS = [
  '--no-maglev',
  '--invocation-count-for-turbofan=30000',
  '--single-threaded-gc',
  '--min-semi-space-size=16',
  '--initial-old-space-size=256',
  '--no-memory-reducer',
];

/** Saves processor time. The tabs of a context share one renderer process and its compiled scripts, and no spare one is started. */
const ECONOMY_FLAGS = [
  '--disable-site-isolation-trials',
  '--renderer-process-limit=1',
  '--disable-software-rasterizer',
  `--js-flags=${V8_FLAGS.join(' ')}`,
];

function optionsOf(executablePath: string | null, flags: readonly string[]) {
  if (executablePath === null) throw new Error('no Chromium on this machine: install it, or name it in CHROMIUM');
  return { executablePath, args: [...FLAGS, ...flags] };
}

const launch = async (executablePath: string | null, flags: readonly string[]): Promise<Browser> =>
  chromium.launch(optionsOf(executablePath, flags));

const findShell = (): string | null =>
  (process.env.CHROMIUM ? null : findProgram('chromium-headless-shell')) ?? findChromium();

/**
 * Starts Chromium without a window. Unless `CHROMIUM` names a browser, the headless shell is preferred: it has the same engine and
 * builds no browser UI, which halves the processor time of a page.
 *
 * @param flags - more flags
 * @throws Error when the machine has none
 */
export function launchChromium(flags: readonly string[] = []): Promise<Browser> {
  return launch(findShell(), [...ECONOMY_FLAGS, ...flags]);
}

/** Starts Chromium for a benchmark: with V8's defaults, and a profile, by default a temporary one, so that IndexedDB writes to disk. */
export const launchProfile = (flags: readonly string[], folder = ''): Promise<BrowserContext> =>
  chromium.launchPersistentContext(folder, optionsOf(findShell(), flags));

/** Starts the full browser without a window, for what the headless shell lacks: a camera, error pages, installing a web app. */
export const launchFullChromium = (flags: readonly string[] = []): Promise<Browser> => launch(findChromium(), flags);
