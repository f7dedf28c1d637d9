import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';

/* Stryker's copy of the checkout is not built, and its `node_modules` lead to the unmutated packages of the original. */

function sourceOf(specifier) {
  if (specifier.startsWith('#')) return `libs/crypto/src/${specifier.slice(1)}/node.ts`;
  const [, name, ...rest] = specifier.split('/');
  const { exports } = JSON.parse(readFileSync(`libs/${name}/package.json`, 'utf8'));
  const built = exports[['.', ...rest].join('/')]?.default ?? `./dist/${rest.join('/')}.js`;
  return built.replace(/^\.\/dist\/(.*)\.js$/, `libs/${name}/src/$1.ts`);
}

export function resolve(specifier, context, next) {
  const isOwn = /^(@wardkeep\/|#)/.test(specifier) && !context.parentURL.includes('/node_modules/');
  return next(isOwn ? pathToFileURL(sourceOf(specifier)).href : specifier, context);
}
