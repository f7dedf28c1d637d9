/** Regular expressions whose Unicode properties are the same on every engine. Older versions of Hermes have none. */

/** The content of a character class for each property escape in the sources, such as `\p{L}`. The bundler supplies it. */
declare const UNICODE_PROPERTIES: Readonly<Record<string, string>>;

const NativeRegExp = globalThis.RegExp;
const TOKEN = /\\[pP]\{[\w=]+\}|\\.|[[\]]/g;
/** Bounded by the sources, which build no pattern with a property from input. */
const compiled = new Map<string, globalThis.RegExp>();

function expandProperties(source: string): string {
  let isInClass = false;
  return source.replace(TOKEN, (token) => {
    if (token.length === 1) isInClass = token === '[';
    const ranges = UNICODE_PROPERTIES[token];
    if (ranges === undefined) return token;
    return isInClass ? ranges : `[${ranges}]`;
  });
}

export function RegExp(source: string | globalThis.RegExp, flags?: string): globalThis.RegExp {
  if (typeof source !== 'string' || !/\\p\{/i.test(source)) return new NativeRegExp(source, flags);
  const key = `${flags}/${source}`;
  const pattern = compiled.get(key) ?? new NativeRegExp(expandProperties(source), flags);
  compiled.set(key, pattern);
  // These two kinds have state. A copy shares the compiled code.
  return pattern.global || pattern.sticky ? new NativeRegExp(pattern) : pattern;
}
RegExp.prototype = NativeRegExp.prototype;
