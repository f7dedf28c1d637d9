/**
 * Stops the boot script inside a frame, where the page around it could cover the app and steer her clicks. A header forbids
 * frames too, but not every host sends it.
 */
import { preferredLanguage } from '@wardkeep/ui/boot';
import en from '../messages/framed.en.json';
import es from '../messages/framed.es.json';

const t = (key: keyof typeof en): string => ({ en, es })[preferredLanguage()][key];

if (window.parent !== window) {
  document.documentElement.lang = preferredLanguage();
  document.body.textContent = t('framed');
  throw new Error('the app does not run in a frame');
}
