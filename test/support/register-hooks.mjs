import { url as inspectorUrl } from 'node:inspector';
import module from 'node:module';
import { COVERAGE_SWITCH, takeCounts } from './coverage-counters.mjs';
import { initialize, load, resolve } from './module-hooks.mjs';

/**
 * Lets this process import the TypeScript sources.
 * @param {string[]} conditions export conditions for the crypto package's `#` imports
 */
export function registerHooks(conditions) {
  const collectsCoverage = process.env[COVERAGE_SWITCH] === 'true';
  // jest-light-runner reads this global once after each spec.
  if (collectsCoverage) Object.defineProperty(globalThis, '__coverage__', { get: takeCounts, configurable: true });
  process.setSourceMapsEnabled(true);
  const isDebugged = inspectorUrl() !== undefined;
  initialize({ conditions, collectsCoverage, isDebugged });
  module.registerHooks({ resolve, load });
}
