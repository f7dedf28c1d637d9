import { existsSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { transformSync } from '@swc/core';
import coverageTransformer from './coverage-transformer.mjs';
import { SWC_OPTIONS } from './swc-options.mjs';

/* Node.js module hooks with which tests run the TypeScript sources, outside Jest's VM. */

const GLOBALS = new URL('jest-globals.mjs', import.meta.url).href;
const PACKAGE_SOURCE = /\/(libs|apps)\/[^/]+\/src\/(?!generated\/).*(?<!\.spec)\.ts$/;
/** Export conditions for the crypto package's `#` imports. */
let conditions = [];
let collectsCoverage = false;
/** A browser's debugger shows the TypeScript only if the source map contains it. */
let isDebugged = false;

export function initialize(data) {
  ({ conditions, collectsCoverage, isDebugged } = data);
}

/** The URL that a package exports. The file need not be built, because the test loads its source instead. */
function resolveBuilt(specifier, context, next) {
  try {
    return next(specifier, context).url;
  } catch (error) {
    if (error.code === 'ERR_MODULE_NOT_FOUND' && error.url !== undefined) return error.url;
    throw error;
  }
}

export function resolve(specifier, context, next) {
  if (specifier === '@jest/globals') return { url: GLOBALS, shortCircuit: true };
  const isRequired = context.conditions.includes('require');
  if (isRequired || context.parentURL?.includes('/node_modules/') !== false) return next(specifier, context);
  let url;
  if (specifier.startsWith('.')) url = new URL(specifier, context.parentURL);
  else if (/^(@wardkeep\/|#)/.test(specifier)) {
    const own = specifier.startsWith('#') ? conditions : [];
    const built = resolveBuilt(specifier, { ...context, conditions: [...own, ...context.conditions] }, next);
    url = new URL(built.replace(/(\/libs\/[\w-]+)\/dist\//, '$1/src/'));
  } else return next(specifier, context);
  // A test gets a module graph of its own by importing `./file.js?instance=N`.
  const { search } = new URL(context.parentURL);
  if (search.startsWith('?instance=')) url.search = search;
  const source = new URL(url);
  source.pathname = url.pathname.replace(/\.js$/, '.ts');
  return next((existsSync(source) ? source : url).href, context);
}

function compile(url) {
  const filename = fileURLToPath(url);
  const source = readFileSync(filename, 'utf8');
  if (collectsCoverage && PACKAGE_SOURCE.test(url.pathname)) return coverageTransformer.process(source, filename).code;
  return transformSync(source, { ...SWC_OPTIONS, filename, swcrc: false, inlineSourcesContent: isDebugged }).code;
}

export function load(url, context, next) {
  if (!new URL(url).pathname.endsWith('.ts')) return next(url, context);
  return { format: 'module', source: compile(new URL(url)), shortCircuit: true };
}
