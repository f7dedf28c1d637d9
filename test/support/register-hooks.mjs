import { url as inspectorUrl } from 'node:inspector';
import { register } from 'node:module';
import { COVERAGE_SWITCH, takeCounts } from './coverage-counters.mjs';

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
  register('./module-hooks.mjs', import.meta.url, { data: { conditions, collectsCoverage, isDebugged } });
}
