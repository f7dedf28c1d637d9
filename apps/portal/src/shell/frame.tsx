import { ColorSchemeSwitch, Icon, LanguageSwitch, Boundary } from '@wardkeep/ui';
import { type ReactNode, useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { Link, NavigationType, useLocation, useNavigationType } from 'react-router';
import { holdBuild } from '../offline-copy/build-in-use.js';

export function Frame({ children }: { readonly children: ReactNode }): React.JSX.Element {
  const { t } = useTranslation();
  // Changes with each wizard step too.
  const { key: place, pathname } = useLocation();
  const isReplaced = useNavigationType() === NavigationType.Replace;
  const shown = useRef({ place, pathname });
  useEffect(() => {
    // Not at the start, and not when a screen only updates its history entry: she may have scrolled.
    const isSame = shown.current.place === place || (isReplaced && shown.current.pathname === pathname);
    if (!isSame) window.scrollTo(0, 0);
    shown.current = { place, pathname };
  }, [place, pathname, isReplaced]);
  useEffect(holdBuild, []);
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
        <Boundary resetKey={place}>{children}</Boundary>
      </main>
    </>
  );
}
