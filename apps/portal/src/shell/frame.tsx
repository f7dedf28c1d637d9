import { ColorSchemeSwitch, Icon, LanguageSwitch, Boundary } from '@wardkeep/ui';
import { lazy, type ReactNode, useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { Link, useLocation } from 'react-router';
import { isInstalled, isKept } from './installed.js';

const Kept = lazy(() => import('../offline-copy/kept.js'));

export function Frame({ children }: { readonly children: ReactNode }): React.JSX.Element {
  const { t } = useTranslation();
  // Changes with each wizard step too.
  const place = useLocation().key;
  const shown = useRef(place);
  useEffect(() => {
    // Not at the start: she may have scrolled the first screen.
    if (shown.current !== place) window.scrollTo(0, 0);
    shown.current = place;
  }, [place]);
  return (
    <>
      <button
        type="button"
        className="ward-skip"
        onClick={() => document.querySelector<HTMLElement>('#content h1')?.focus()}
      >
        {t('shell.skip')}
      </button>
      <header className="portal-header ward-no-print">
        <Link to="/" className="portal-brand">
          <Icon name="shield" size={26} />
          {t('shell.product')}
        </Link>
        <LanguageSwitch />
        <ColorSchemeSwitch />
      </header>
      <main className="portal-main" id="content">
        {isKept || isInstalled ? (
          <Boundary>
            <Kept part="notice" />
          </Boundary>
        ) : null}
        <Boundary resetKey={place}>{children}</Boundary>
      </main>
    </>
  );
}
