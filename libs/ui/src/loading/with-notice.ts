/** Tells the user that a download waits for the network. Plain DOM, because React may be what is missing. */
import en from '../messages/loading.en.json';
import es from '../messages/loading.es.json';
import { preferredLanguage } from '../text/preferred-language.js';
import { untilLoaded } from './until-loaded.js';

const t = (key: keyof typeof en): string => ({ en, es })[preferredLanguage()][key];

/** {@link untilLoaded}, with a notice from the first failure on. The stylesheet hides all notices but the first. */
export async function loadWithNotice<T>(load: () => Promise<T>): Promise<T> {
  const notice = document.createElement('p');
  notice.className = 'ward-load-notice ward-no-print';
  notice.setAttribute('role', 'status');
  const loaded = await untilLoaded(load, () => {
    if (notice.isConnected) return;
    notice.textContent = t('loadWaiting');
    document.body.append(notice);
  });
  notice.remove();
  return loaded;
}
