import '@wardkeep/protocol/internal/polyfills';
import '@wardkeep/client/browser/no-eval';
import { Box } from '@mantine/core';
import { AppProviders, canRunApps, LanguageSwitch, startMessages, createQueries } from '@wardkeep/ui';
import { createRoot } from 'react-dom/client';
import { HashRouter } from 'react-router';
import { en, es, later } from '../messages/index.js';
import '../portal.css';
import { EmergencyPages } from './emergency-pages.js';

const root = document.getElementById('root');
if (root !== null && canRunApps()) {
  const messages = await startMessages({
    en,
    es,
    parts: {
      later,
      emergency: {
        en: () => import('../messages/emergency.en.json'),
        es: () => import('../messages/emergency.es.json'),
      },
    },
  });
  createRoot(root).render(
    <AppProviders messages={messages} queries={createQueries()}>
      <HashRouter>
        <main className="portal-main">
          <Box mb="md">
            <LanguageSwitch />
          </Box>
          <EmergencyPages />
        </main>
      </HashRouter>
    </AppProviders>,
  );
}
