import { createRequire } from 'node:module';
import { COUNTERS } from './coverage-counters.mjs';
import { SWC_OPTIONS } from './swc-options.mjs';

const require = createRequire(import.meta.url);

/**
 * Compiles TypeScript with coverage counters. They are added before compiling, so that the code generated for decorators has none.
 * The module hooks call this for the files that tests load, and Jest for the other files of `--collectCoverageFrom`.
 */
export default {
  canInstrument: true,
  process(source, filename) {
    // Loaded late, because every run imports this file, also without coverage.
    const { createInstrumenter } = require('istanbul-lib-instrument');
    const { transformSync } = require('@swc/core');
    const instrumenter = createInstrumenter({
      coverageVariable: COUNTERS,
      esModules: true,
      compact: false,
      generatorOpts: { retainLines: true },
      parserPlugins: ['typescript', 'decorators-legacy'],
    });
    return transformSync(instrumenter.instrumentSync(source, filename), { ...SWC_OPTIONS, filename, swcrc: false });
  },
};
