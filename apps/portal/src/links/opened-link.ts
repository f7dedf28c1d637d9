/** A code in the URL fragment: `https://guardian.example/#wk1…`, `#wc1…` or `#/letter/wk1…`. */
import { repairLink } from '@wardkeep/protocol/internal';

const CODE = /^#(?:\/letter\/)?(w[ck]1.*)$/i;

let code = '';
let isDiverted = false;
let links = 0;

/** Removes the code, which may hold names, from the address bar and the tab's history before any other code sees it. */
function take(): void {
  const link = repairLink(window.location.href);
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
