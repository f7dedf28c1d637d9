import { pathToFileURL } from 'node:url';

/* Stryker's copy of the checkout is not built, and its `node_modules` lead to the unmutated packages of the original. */

const SOURCES = [
  [/^@wardkeep\/(\w+)$/, 'libs/$1/src/index.ts'],
  [/^@wardkeep\/(\w+)\/([\w-]+)$/, 'libs/$1/src/$2.ts'],
  [/^#([\w-]+)$/, 'libs/crypto/src/$1/node.ts'],
];

export function resolve(specifier, context, next) {
  const isOwn = context.parentURL?.includes('/node_modules/') === false;
  const source = isOwn && SOURCES.find(([pattern]) => pattern.test(specifier));
  return next(source ? pathToFileURL(specifier.replace(...source)).href : specifier, context);
}
