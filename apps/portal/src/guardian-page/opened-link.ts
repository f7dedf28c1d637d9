/** The link with which this page was opened, if it is meant for the app: an invite, an old kit or letter, or a screen. */
import { repairLink } from '@wardkeep/protocol/internal';
import { useSyncExternalStore } from 'react';

/** A code may hold names or a token, so it leaves the address bar and the tab's history. */
const CODE = /^#(?:\/letter\/)?w[ck]1/i;

let code = '';

function take(): void {
  const link = repairLink(window.location.href);
  if (link !== window.location.href) window.history.replaceState(window.history.state, '', link);
  if (!CODE.test(window.location.hash)) return;
  code = window.location.hash.slice(1);
  window.history.replaceState(null, '', '#/');
}

take();
// Opening a link in a tab that already shows this page does not reload it.
window.addEventListener('popstate', take);

function subscribe(listener: () => void): () => void {
  window.addEventListener('popstate', listener);
  return () => window.removeEventListener('popstate', listener);
}

/** The fragment of the last link with a code, without its `#`; '' if there was none. */
export const useOpenedCode = (): string => useSyncExternalStore(subscribe, () => code);
