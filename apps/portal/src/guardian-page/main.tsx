import '@wardkeep/protocol/internal/polyfills';
import '@wardkeep/client/browser/no-eval';
import { AppProviders, canRunApps, createQueries, startMessages } from '@wardkeep/ui';
import { createRoot } from 'react-dom/client';
import { HashRouter } from 'react-router';
import './opened-link.js';
import { en, es, later } from '../messages/index.js';
import '../portal.css';
import { GuardianPage } from './guardian-page.js';

/** @returns false in a browser that cannot run the page */
export async function start(root: HTMLElement): Promise<boolean> {
  if (!canRunApps()) return false;
  const guardianPage = {
    en: () => import('../messages/guardian-page.en.json'),
    es: () => import('../messages/guardian-page.es.json'),
  };
  const messages = await startMessages({ en, es, parts: { later, guardianPage } });
  createRoot(root).render(
    <AppProviders messages={messages} queries={createQueries()}>
      <HashRouter>
        <GuardianPage />
      </HashRouter>
    </AppProviders>,
  );
  return true;
}
