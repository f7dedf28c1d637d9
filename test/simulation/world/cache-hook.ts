// A module hook that puts the caches of `caches.ts` around functions of the product.
import type { LoadHookSync } from 'node:module';

const WRAPPED = [
  ['/protocol/dist/statements/envelope.js', 'parseEnvelope', 'cacheByText'],
  ['/crypto/dist/memoize.js', 'memoize', 'withoutRecency'],
  ['/crypto/dist/hpke.js', 'hpkeOpen', 'cacheOpened'],
  ['/guardian/dist/platform/database/sqlite-connection.js', 'SqliteConnection', 'cacheSelects'],
] as const;

const CACHES = JSON.stringify(new URL('caches.js', import.meta.url).href);

export const load: LoadHookSync = (url, context, next) => {
  const loaded = next(url, context);
  const [, name, wrap] = WRAPPED.find(([file]) => url.endsWith(file)) ?? [];
  if (name === undefined) return loaded;
  return {
    ...loaded,
    source: `${String(loaded.source)}\nimport { ${wrap} } from ${CACHES};\n${name} = ${wrap}(${name});`,
  };
};
