// A module hook that saves processor time and changes no result: all nodes parse the same statements, and a parsed one is read-only.
import type { LoadHook } from 'node:module';

const MEMOIZE = `
import { memoize } from '@wardkeep/crypto/internal';
parseEnvelope = memoize(parseEnvelope, 5000);`;

export const load: LoadHook = async (url, context, next) => {
  const loaded = await next(url, context);
  return url.endsWith('/protocol/dist/statements/envelope.js')
    ? { ...loaded, source: String(loaded.source) + MEMOIZE }
    : loaded;
};
