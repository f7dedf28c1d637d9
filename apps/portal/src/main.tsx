import '@wardkeep/client/browser/no-eval';
import { QueryClient } from '@tanstack/react-query';
import { AppProviders, startMessages } from '@wardkeep/ui';
import { createRoot } from 'react-dom/client';
import { HashRouter } from 'react-router';
import './links/opened-link.js';
import { App } from './app.js';
import { en, es, later } from './messages/index.js';
import './portal.css';

/** No automatic retries: every error message tells the user what to do. */
const queries = new QueryClient({ defaultOptions: { queries: { retry: false, networkMode: 'always' } } });

const root = document.getElementById('root');
if (root !== null) {
  const messages = await startMessages({
    en,
    es,
    parts: {
      heirs: { en: () => import('./messages/heirs.en.json'), es: () => import('./messages/heirs.es.json') },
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
}
