import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';

/* Stryker's copy of the checkout is not built, and its `node_modules` lead to the unmutated packages of the original. */

function sourceOf(specifier) {
  const [, name, ...rest] = (specifier.startsWith('#') ? '@wardkeep/crypto' : specifier).split('/');
  const { exports, imports } = JSON.parse(readFileSync(`libs/${name}/package.json`, 'utf8'));
  const entry = imports?.[specifier] ?? exports[['.', ...rest].join('/')];
  const built = entry?.default ?? `./dist/${rest.join('/')}.js`;
  return built.replace(/^\.\/dist\/(.*)\.js$/, `libs/${name}/src/$1.ts`);
}

export function resolve(specifier, context, next) {
  const isOwn = /^(@wardkeep\/|#)/.test(specifier) && !context.parentURL.includes('/node_modules/');
  return next(isOwn ? pathToFileURL(sourceOf(specifier)).href : specifier, context);
}
