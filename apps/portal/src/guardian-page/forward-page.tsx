import type { FederationView } from '@wardkeep/client/browser';
import { ErrorNotice, Page } from '@wardkeep/ui';
import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { Waiting } from '../shell/waiting.js';
import { OwnCopy, useDestination } from './destination.js';
import { removeOldCopy } from './old-copy.js';

interface ForwardPageProps {
  readonly stored: readonly FederationView[];
  readonly fragment: string;
  readonly code: string;
  /** False if keys are stored for a home on this origin, whose own offline copy must stay. */
  readonly isEmpty: boolean;
}

/** Sends a visitor without keys on to the home. An offline copy has nothing left to do here, so it goes too. */
export function ForwardPage({ stored, fragment, code, isEmpty }: ForwardPageProps): React.JSX.Element {
  const { t } = useTranslation('guardianPage');
  const { federation, link, error } = useDestination(stored, fragment);
  useEffect(() => {
    if (link === null) return;
    void (isEmpty ? removeOldCopy() : Promise.resolve()).finally(() => window.location.replace(link));
  }, [link, isEmpty]);
  if (federation !== undefined && link === null) {
    return (
      <Page title={t('guardianPage.noHomeTitle')} text={t('guardianPage.noHomeText')}>
        <OwnCopy {...{ federation, code }} />
      </Page>
    );
  }
  return (
    <Page title={t('guardianPage.opening')}>
      {error === null || link !== null ? <Waiting /> : <ErrorNotice error={error} />}
    </Page>
  );
}
