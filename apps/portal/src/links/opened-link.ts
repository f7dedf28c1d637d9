/** What a link brings in its fragment: a code (`#wk1…`, `#wc1…` or `#/letter/wk1…`), and where the guardians are. */
import { repairLink, splitLink } from '@wardkeep/protocol/internal';

const CODE = /^#(?:\/letter\/)?(w[ck]1.*)$/i;

/** The `guardians` parameter of a link, unread and untrusted. `link` tells two links with the same text apart. */
export interface LinkedText {
  readonly text: string;
  readonly link: number;
}

let code = '';
let guardians: LinkedText | null = null;
let isDiverted = false;
let links = 0;
const listeners = new Set<() => void>();

/** Keeps the guardians that an opened or pasted link names, if it names any. Returns the rest of the link. */
export function takeGuardians(text: string): string {
  const split = splitLink(text);
  if (split.guardians !== null) {
    guardians = { text: split.guardians, link: (guardians?.link ?? 0) + 1 };
    for (const listener of listeners) listener();
  }
  return split.link;
}

/** Removes both, which may hold names, from the address bar and the tab's history before any other code sees them. */
function take(): void {
  const link = repairLink(takeGuardians(window.location.href));
  if (link !== window.location.href) window.history.replaceState(window.history.state, '', link);
  const found = CODE.exec(window.location.hash)?.[1];
  if (found === undefined) return;
  code = found;
  links += 1;
  isDiverted = false;
  window.history.replaceState(null, '', '#/open');
}

take();
// Opening a link in a tab that already shows the portal does not reload the page.
window.addEventListener('popstate', take);

/** From the last link that named guardians. Kept only in memory. */
export const linkedText = (): LinkedText | null => guardians;

/** Subscribes to {@link linkedText}. */
export function onLinkedText(listener: () => void): () => void {
  listeners.add(listener);
  return () => void listeners.delete(listener);
}

/** The code from the last opened link, or '' if there is none or it was used. Kept only in memory. */
export const openedCode = (): string => code;

/** How many links this tab has opened. Changes only with `popstate`. */
export const openedLinks = (): number => links;

/** Whether the code was entered in another flow than its own. */
export const wasDiverted = (): boolean => isDiverted;

/** Hands a scanned or pasted code to the page that opens links, without putting it in the address bar. */
export function divertCode(text: string): void {
  code = text;
  isDiverted = true;
  window.location.hash = '#/open';
}

export function forgetOpenedCode(): void {
  code = '';
}
