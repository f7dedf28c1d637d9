import { CopyText, SectionCard } from '@wardkeep/ui';
import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { useLocation } from 'react-router';
import { useCarriedCode, withGuardians } from './use-carried-code.js';

/** Explains how to open this screen, with the code that led to it, in another browser. */
export function OtherBrowser(): React.JSX.Element {
  const { t } = useTranslation('later');
  const { pathname, search, key } = useLocation();
  const code = useCarriedCode();
  const route = `#${pathname}${search}`;
  const link = new URL(withGuardians(code === '' ? route : `#${code}`), window.location.href).href;
  useEffect(() => {
    // An app's “Open in browser” passes on the current address, from which the portal has removed the code.
    window.history.replaceState(window.history.state, '', link);
    return () => {
      if (window.location.href === link) window.history.replaceState(window.history.state, '', route);
    };
  }, [link, route, key]);
  return (
    <SectionCard title={t('embedded.howTitle')} text={t('embedded.howText')}>
      <div>
        <CopyText text={link} label={t('embedded.copy')} />
      </div>
    </SectionCard>
  );
}
