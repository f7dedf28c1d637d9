/**
 * Providers for the apps: theme, messages and queries. A style element needs the page's CSP nonce, which only a node can give.
 * So the theme is a stylesheet, and only the admin app may use components that write styles while they run.
 */
import { MantineProvider } from '@mantine/core';
import './theme/mantine.css';
import '@mantine/notifications/styles.css';
import { type QueryClient, QueryClientProvider } from '@tanstack/react-query';
import { setNonce } from 'get-nonce';
import type { i18n } from 'i18next';
import type { ReactNode } from 'react';
import { I18nextProvider } from 'react-i18next';
// Must register its listener before the router does.
import './leave/history-moves.js';
import { allowPageTranslation } from './text/page-translation.js';
import './theme/base.css';
import { theme } from './theme/theme.js';
import './theme/theme.css';

allowPageTranslation();

/** The nonce that the node put into `<meta name="csp-nonce">`; empty on any other page. */
function styleNonce(): string {
  const nonce = document.querySelector<HTMLMetaElement>('meta[name="csp-nonce"]')?.content ?? '';
  return nonce === '__NONCE__' ? '' : nonce;
}

interface AppProvidersProps {
  /** From {@link startMessages}. */
  readonly messages: i18n;
  readonly queries: QueryClient;
  readonly children: ReactNode;
}

export function AppProviders({ messages, queries, children }: AppProvidersProps): React.JSX.Element {
  // Dialogs lock scrolling with their own style element.
  setNonce(styleNonce());
  return (
    <I18nextProvider i18n={messages}>
      <MantineProvider
        theme={theme}
        withCssVariables={false}
        withGlobalClasses={false}
        defaultColorScheme="auto"
        getStyleNonce={styleNonce}
      >
        <QueryClientProvider client={queries}>{children}</QueryClientProvider>
      </MantineProvider>
    </I18nextProvider>
  );
}
