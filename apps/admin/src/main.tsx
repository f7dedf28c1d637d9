import '@wardkeep/protocol/internal/polyfills';
import { Notifications } from '@mantine/notifications';
import { MutationCache, QueryCache, type QueryClient } from '@tanstack/react-query';
import { repairLink } from '@wardkeep/protocol/internal';
import { AppProviders, createQueries, errorCode, mergeMessages, startMessages, type MessageFile } from '@wardkeep/ui';
import { createRoot } from 'react-dom/client';
import { HashRouter } from 'react-router';
import { watchActivity } from './api/activity.js';
import { isUnreachable } from './api/request.js';
import { App } from './app.js';
import appHome from './messages/app-home.en.json';
import cases from './messages/cases.en.json';
import copies from './messages/copies.en.json';
import general from './messages/en.json';
import erasures from './messages/erasures.en.json';
import errors from './messages/errors.en.json';
import members from './messages/members.en.json';
import restore from './messages/restore.en.json';
import storage from './messages/storage.en.json';
import survival from './messages/survival.en.json';
import './admin.css';

function isWorthRetrying(failures: number, error: unknown): boolean {
  return isUnreachable(error) && failures < 3;
}

/** Refetches `me` after a SEALED or UNAUTHENTICATED error, so that the app shows the unseal or sign-in form. */
function noticeEnd(error: unknown): void {
  if (['SEALED', 'UNAUTHENTICATED'].includes(errorCode(error))) void queries.invalidateQueries({ queryKey: ['me'] });
}

const queries: QueryClient = createQueries({
  queryCache: new QueryCache({
    onError: (error, query) => {
      if (query.queryKey[0] !== 'me') noticeEnd(error);
    },
  }),
  mutationCache: new MutationCache({ onError: noticeEnd }),
  defaultOptions: { queries: { retry: isWorthRetrying, staleTime: 5000 } },
});
// Before sign-in, a refetch replaces the form with a spinner, so fetching a code from another app would lose the input.
queries.setQueryDefaults(['me'], { refetchOnWindowFocus: ({ state }) => state.data !== undefined });

async function start(root: HTMLElement): Promise<void> {
  window.history.replaceState(window.history.state, '', repairLink(window.location.href));
  watchActivity(window);
  const messages = await startMessages({
    en: {
      ...general,
      ...appHome,
      ...cases,
      ...copies,
      ...erasures,
      ...errors,
      ...members,
      ...restore,
      ...storage,
      ...survival,
    },
    es: mergeMessages(import.meta.glob<MessageFile>(['./messages/es.json', './messages/*.es.json'])),
  });
  createRoot(root).render(
    <AppProviders messages={messages} queries={queries}>
      <Notifications position="bottom-right" autoClose={6000} />
      <HashRouter>
        <App />
      </HashRouter>
    </AppProviders>,
  );
  // Every screen is in this one's chunk, which loads while the operator signs in.
  await import('./modules/cases/inbox-page.js');
}

const root = document.getElementById('root');
if (root !== null) void start(root);
