import { Alert, Text } from '@mantine/core';
import { Icon } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Link, useLocation } from 'react-router';
import { useFederation, useOutlook } from '../../api/queries.js';
import { findReplacement } from '../federation/replaced-notice.js';

/** Health itself, and the screen that precedes the checklist. */
const PAGES_WITHOUT = new Set(['/conditions', '/usage', '/backup-health', '/restored']);

/** Leads to Health from every other page, so that operators do not first learn of a problem from a rejected vote. */
export function RestoreBanner(): React.JSX.Element | null {
  const { t } = useTranslation();
  const status = useFederation().data;
  const outlook = useOutlook().data?.outlook ?? null;
  const { pathname } = useLocation();
  if (PAGES_WITHOUT.has(pathname) || status === undefined) return null;
  const replacement = findReplacement(status);
  // That page shows the whole notice.
  if (replacement !== null && pathname === '/federation') return null;
  if (replacement === null && (outlook?.checklist ?? null) === null) return null;
  const isRollback = status.putBack?.isRestored === false;
  const title =
    replacement === null
      ? t(isRollback ? 'putBack.title' : 'restoreChecklist.banner')
      : t(`putBack.${replacement}Title`);
  const isPossible = outlook?.recovery.isPossible === true;
  const isSilenced = replacement !== null || status.putBack !== null;
  return (
    <Alert
      color={isPossible && !isSilenced ? 'yellow' : 'red'}
      mb="md"
      icon={<Icon name="warning" />}
      title={title}
      role="alert"
    >
      {isSilenced ? <Text size="sm">{t('putBack.elsewhere')}</Text> : null}
      {isSilenced || isPossible ? null : <Text size="sm">{t('outlook.no')}.</Text>}
      <Link to="/conditions">{t('restoreChecklist.open')}</Link>
    </Alert>
  );
}
