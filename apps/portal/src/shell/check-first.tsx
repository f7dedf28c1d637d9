import { ErrorNotice, Page } from '@wardkeep/ui';
import { lazy, Suspense } from 'react';
import { useTranslation } from 'react-i18next';
import { Outlet, useLocation } from 'react-router';
import { checkWorker } from '../device/client.js';
import { isInstalled } from './installed.js';
import { Opening } from './opening.js';
import { isIos, looksEmbedded } from './platform.js';
import { useWebAssemblyCheck } from './use-webassembly-check.js';
import { Waiting } from './waiting.js';

const BeforeFirstKey = lazy(() => import('./before-first-key.js'));
const OtherBrowser = lazy(async () => ({ default: (await import('./other-browser.js')).OtherBrowser }));

/** Screens whose whole purpose needs Argon2id. Check-ups and vetoes do not, and must stay open. */
const NEEDS_WEBASSEMBLY =
  /^\/(protect|recover|heirs|inheritance\/(new|include\/.*|.*\/(item|will|phrase))|backups\/.*\/(change|rehearse))\/?$/;
/** Screens on which only some actions need it. */
const MAY_NEED_WEBASSEMBLY = /^\/(claims|move|sheets|heirs\/(?!join))/;

const isEmbedded = !isInstalled && looksEmbedded(navigator);
const shouldInstall = !isInstalled && isIos(navigator);

/** Says what is wrong with this browser before a screen asks for anything secret. */
export function CheckFirst(): React.JSX.Element {
  const { t } = useTranslation();
  const { pathname } = useLocation();
  const { refusal, isPending } = useWebAssemblyCheck(checkWorker);
  if (refusal !== null && NEEDS_WEBASSEMBLY.test(pathname)) {
    return (
      <Page title={t('unsupported.title')} text={t('unsupported.text')}>
        <ErrorNotice error={refusal} />
        <OtherBrowser />
      </Page>
    );
  }
  // An enrolment asks for the name meanwhile, and waits for the check before the secret.
  if (isPending && NEEDS_WEBASSEMBLY.test(pathname) && pathname !== '/protect') return <Waiting />;
  return (
    <>
      {MAY_NEED_WEBASSEMBLY.test(pathname) ? <ErrorNotice error={refusal} /> : null}
      {isEmbedded || shouldInstall ? (
        <Suspense fallback={<Opening />}>
          <BeforeFirstKey {...{ isEmbedded, shouldInstall }}>
            <Outlet />
          </BeforeFirstKey>
        </Suspense>
      ) : (
        <Outlet />
      )}
    </>
  );
}
