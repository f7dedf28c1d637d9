/**
 * Reads links as messengers and mail programs deliver them. They percent-encode a link, sometimes repeatedly, append
 * tracking parameters, and include the punctuation and direction marks of the sentence around it.
 */

/** A messenger, its redirect service and a mail filter may each encode a link. */
const MAX_ENCODINGS = 4;
/** A `#`, also percent-encoded once or more. */
const FRAGMENT_MARK = /#|%(?:25){0,3}23/;
/** A screen's path, which ends in no full stop, and its query. Ids and tokens use only these characters. */
const ROUTE = /^(\/(?:[\w./-]*[\w-])?)\/?(\?[\w%&=+.*?-]*[\w=*+-])?/;

function decodeEscapes(escapes: string): string {
  try {
    return decodeURIComponent(escapes);
  } catch {
    // Not UTF-8, so this was no encoded text.
    return escapes;
  }
}

/** Undoes the percent-encoding in a text that may contain a link. A stray `%` is kept. */
export function decodeLink(text: string): string {
  let plain = text;
  for (let round = 0; round < MAX_ENCODINGS; round += 1) plain = plain.replace(/(?:%[\da-f]{2})+/gi, decodeEscapes);
  return plain;
}

/** The part of a link before its fragment, which may hold a code or a token. */
export const withoutFragment = (link: string): string => link.split(FRAGMENT_MARK, 1)[0] ?? '';

/**
 * Restores the fragment of a link, or of its end: `/%23%2Fbackups).` becomes `/#/backups`. A fragment that names no
 * screen is only decoded, because a code's own reader finds its end. An intact link is returned unchanged.
 */
export function repairLink(link: string): string {
  const base = withoutFragment(link);
  if (base === link) return link;
  // The values of a query are meant to be encoded.
  const [path = '', ...queries] = link.slice(base.length).split('?');
  const plain = decodeLink(path).replace(/^#+|[\s\p{Cf}]/gu, '');
  const fragment = [plain, ...queries].join('?');
  const [, route, query = ''] = ROUTE.exec(fragment) ?? [];
  if (route === undefined) return `${base}#${fragment}`;
  return `${base}#${route}${query.slice(0, 1)}${query.slice(1).replace(/\?/g, '&')}`;
}
