import { Button } from '@mantine/core';
import { Page } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { type Arrival, EnrolledNotices } from '../../kit/enrolled-notices.js';
import type { MissedChange } from './save-plan.js';

/** Comes before the letters if the plan's conditions changed while this item was unfinished. */
export function MissedConditions(props: {
  readonly missed: MissedChange;
  readonly arrival: Arrival;
  readonly onKeep: () => void;
}): React.JSX.Element {
  const { t } = useTranslation('later');
  const { item, changed } = props.missed;
  return (
    <Page
      title={t('family.missed.title')}
      text={t('family.missed.text', { label: item.backup.label, other: changed.backup.label })}
    >
      <Button size="lg" component={Link} to={`/backups/${changed.backup.backupId}/family`}>
        {t('family.missed.go')}
      </Button>
      <Button size="lg" variant="default" onClick={props.onKeep}>
        {t('family.missed.keep')}
      </Button>
      <EnrolledNotices arrival={props.arrival} />
    </Page>
  );
}
