import { chromium, type Browser } from 'playwright-core';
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

async function launch(executablePath: string | null, flags: readonly string[]): Promise<Browser> {
  if (executablePath === null) throw new Error('no Chromium on this machine: install it, or name it in CHROMIUM');
  return chromium.launch({ executablePath, args: [...FLAGS, ...flags] });
}

/**
 * Starts Chromium without a window. Unless `CHROMIUM` names a browser, the headless shell is preferred: it has the same engine and
 * builds no browser UI, which halves the processor time of a page.
 *
 * @param flags - more flags
 * @throws Error when the machine has none
 */
export function launchChromium(flags: readonly string[] = []): Promise<Browser> {
  const shell = process.env.CHROMIUM ? null : findProgram('chromium-headless-shell');
  return launch(shell ?? findChromium(), flags);
}

/** Starts the full browser without a window, for what the headless shell lacks: a camera, error pages, installing a web app. */
export const launchFullChromium = (flags: readonly string[] = []): Promise<Browser> => launch(findChromium(), flags);
