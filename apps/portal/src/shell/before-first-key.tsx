import { Button } from '@mantine/core';
import { Page } from '@wardkeep/ui';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useLocation } from 'react-router';
import { useSessionState } from '../backups/enrolment/session-state.js';
import { useOverview } from '../device/use-overview.js';
import { InstallFirst } from './install-first.js';
import { flowToInstallFor } from './install-flow.js';
import { Opening } from './opening.js';
import { OtherBrowser } from './other-browser.js';

interface Props {
  readonly isEmbedded: boolean;
  readonly shouldInstall: boolean;
  readonly children: ReactNode;
}

/** Leads to a lasting home for the first key. It is advice: whoever has keys here never sees it, and anyone can skip it. */
export default function BeforeFirstKey({ isEmbedded, shouldInstall, children }: Props): ReactNode {
  const { t } = useTranslation('later');
  const { pathname } = useLocation();
  const overview = useOverview();
  const [staysEmbedded, setStaysEmbedded] = useSessionState('wardkeep-embedded-skipped', false);
  const [staysInBrowser, setStaysInBrowser] = useSessionState('wardkeep-install-skipped', false);
  if (!overview.isFetched) return <Opening />;
  // If the state cannot be read, the page itself reports the error.
  const flow = overview.data === undefined ? null : flowToInstallFor(pathname, overview.data);
  if (flow === null) return children;
  if (isEmbedded && !staysEmbedded) {
    return (
      <Page title={t('embedded.title')} text={t('embedded.text')}>
        <OtherBrowser />
        <Button variant="subtle" onClick={() => setStaysEmbedded(true)}>
          {t('embedded.skip')}
        </Button>
      </Page>
    );
  }
  return shouldInstall && !staysInBrowser ? (
    <InstallFirst flow={flow} onSkip={() => setStaysInBrowser(true)} />
  ) : (
    children
  );
}
