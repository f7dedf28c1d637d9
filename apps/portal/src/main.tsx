import '@wardkeep/protocol/internal/polyfills';
import '@wardkeep/client/browser/no-eval';
import { AppProviders, createQueries, mergeMessages, startMessages } from '@wardkeep/ui';
import { createRoot } from 'react-dom/client';
import { HashRouter } from 'react-router';
// Reads the invite before the next module takes it from the address bar.
import './boot/invite-reader.js';
import './links/opened-link.js';
import { App } from './app.js';
import { en, es, later } from './messages/index.js';
import { preload } from './shell/preload.js';
import './portal.css';

const queries = createQueries();

async function start(root: HTMLElement): Promise<void> {
  const messages = await startMessages({
    en,
    es,
    parts: {
      heirs: {
        en: mergeMessages({
          own: () => import('./messages/heirs.en.json'),
          errors: () => import('@wardkeep/client/internal/messages/heirs.en.json'),
        }),
        es: mergeMessages({
          own: () => import('./messages/heirs.es.json'),
          errors: () => import('@wardkeep/client/internal/messages/heirs.es.json'),
        }),
      },
      later,
    },
  });
  createRoot(root).render(
    <AppProviders messages={messages} queries={queries}>
      <HashRouter>
        <App />
      </HashRouter>
    </AppProviders>,
  );
  await preload(messages);
  await (await import('./offline-copy/kept-portal.js')).keepBuild(queries);
}

const root = document.getElementById('root');
if (root !== null) void start(root);
