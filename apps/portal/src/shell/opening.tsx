import { Hint, Page } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { usePreview, WelcomeGuardians } from '../backups/enrolment/welcome-guardians.js';
import { openedCode } from '../links/opened-link.js';
import { Waiting } from './waiting.js';

/** Waits for the worker without taking an invite's guardians off the screen. */
export function Opening(): React.JSX.Element {
  const { t } = useTranslation();
  const preview = usePreview(openedCode());
  if (preview === null) return <Waiting />;
  return (
    <Page title={t('welcome.title')}>
      <WelcomeGuardians federation={preview} />
      <Hint>{t('start.opening.text')}</Hint>
    </Page>
  );
}
