/** The one page at a node's address. Its guardian writes it, so it must never ask for a secret (docs/adr/web-app.md). */
import { useQuery } from '@tanstack/react-query';
import { Boundary, ColorSchemeSwitch, errorCode, ErrorNotice, Icon, LanguageSwitch, Page } from '@wardkeep/ui';
import { Suspense, useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { Link, Route, Routes, useLocation } from 'react-router';
import { VetoFromWarning } from '../backups/notices/veto-from-warning.js';
import { portalClient } from '../device/client.js';
import { useOverview } from '../device/use-overview.js';
import { federationsWithKeys, isOnOrigin, ownAddress } from '../leaving/departures.js';
import { LeavePage } from '../leaving/leave-page.js';
import { Waiting } from '../shell/waiting.js';
import { ForwardPage } from './forward-page.js';
import { KeysPage } from './keys-page.js';
import { removeOldCopy, updateOldCopy } from './old-copy.js';
import { useOpenedCode } from './opened-link.js';
import PausePage from './pause-page.js';
import YearlyMailPage from './yearly-mail-page.js';

/** The screens of the app whose check-up and veto this page has too. */
const OWN_SCREENS = /^\/(backups\/?)?$/;

function Landing(): React.JSX.Element {
  const { t } = useTranslation();
  const { pathname, search } = useLocation();
  const code = useOpenedCode();
  const { data: overview, error, isFetchedAfterMount } = useOverview();
  // Keys that cannot be read are still keys, so she is not sent away from them.
  if (error !== null) {
    return (
      <Page title={t('shell.problem')}>
        <ErrorNotice error={error} />
        {errorCode(error) === 'FEDERATION_SPLIT' ? <VetoFromWarning /> : null}
      </Page>
    );
  }
  if (overview === undefined || !isFetchedAfterMount) return <Waiting />;
  const fragment = code !== '' && pathname === '/' ? code : pathname + search;
  const held = federationsWithKeys(overview);
  const federations = held.filter((federation) => !isOnOrigin(federation, ownAddress()));
  if (federations.length === 0)
    return <ForwardPage stored={overview.federations} isEmpty={held.length === 0} {...{ fragment, code }} />;
  const isOwn = fragment !== code && OWN_SCREENS.test(pathname);
  return <KeysPage {...{ overview, federations, code }} fragment={isOwn ? null : fragment} />;
}

async function removeCopyWithoutKeys(): Promise<void> {
  if (federationsWithKeys(await portalClient().overview()).length === 0) await removeOldCopy();
}

function Screens(): React.JSX.Element {
  // Suspends until the texts have loaded, also those of the app's components.
  useTranslation(['guardianPage', 'later']);
  return (
    <Routes>
      <Route path="/pause/:token" element={<PausePage />} />
      <Route path="/yearly-mail/:token" element={<YearlyMailPage />} />
      <Route
        path="/leave/:federationId"
        element={<LeavePage mustLeave={(each) => !isOnOrigin(each, ownAddress())} onErased={removeCopyWithoutKeys} />}
      />
      <Route path="*" element={<Landing />} />
    </Routes>
  );
}

export function GuardianPage(): React.JSX.Element {
  const { t } = useTranslation();
  const { pathname } = useLocation();
  // Until it succeeds, the stored version goes on working. The query repeats it when the connection returns.
  useQuery({ queryKey: ['old-copy'], queryFn: () => updateOldCopy().then(() => null), staleTime: Infinity });
  useEffect(() => {
    window.scrollTo(0, 0);
  }, [pathname]);
  return (
    <>
      <header className="portal-header ward-no-print">
        <Link to="/" className="portal-brand">
          <Icon name="shield" size={26} />
          {t('shell.product')}
        </Link>
        <LanguageSwitch />
        <ColorSchemeSwitch />
      </header>
      <main className="portal-main" id="content">
        <Boundary resetKey={pathname}>
          <Suspense fallback={<Waiting />}>
            <Screens />
          </Suspense>
        </Boundary>
      </main>
    </>
  );
}
