/** Separates the `guardians` parameter from a link. It reads no code, so that a page can do it before anything has loaded. */
import { withoutFragment } from '../input/mangled-link.js';

/** The parameter's name with its separators, each of which mail programs may percent-encode or escape as HTML. */
const PARAMETER = /(?:[?&]|%(?:25){0,3}(?:3f|26))(?:amp(?:;|%(?:25){0,3}3b)){0,4}guardians(?:=(?:3d)?|%(?:25){0,3}3d)/i;

/**
 * Cuts a link, or a pasted text that has one, before the `guardians` parameter of its fragment.
 *
 * @returns `guardians` is the untrusted text after the parameter's name, for `parseInvite`; null if there is none. Of
 *   several it is the last, which a guardian's page has appended.
 */
export function splitLink(text: string): { readonly link: string; readonly guardians: string | null } {
  const base = withoutFragment(text);
  // A code that was copied for an installed app has the parameter, but no address before it.
  const start = base === text ? 0 : base.length;
  const [fragment = '', ...values] = text.slice(start).split(PARAMETER);
  return { link: text.slice(0, start) + fragment, guardians: values.at(-1) ?? null };
}
