import { Alert, Anchor } from '@mantine/core';
import type { EnrolmentOverview } from '@wardkeep/client/browser';
import { Icon } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { useOverview } from '../device/use-overview.js';
import { useCheckUps } from './use-check-up.js';

function Notice(props: { readonly text: string; readonly action: string; readonly to: string }): React.JSX.Element {
  return (
    <Alert role="note" color="yellow" variant="light" icon={<Icon name="warning" />}>
      {props.text}{' '}
      <Anchor inherit c="inherit" underline="always" component={Link} to={props.to}>
        {props.action}
      </Anchor>
    </Alert>
  );
}

/** Says that a change does not reach these unfinished items. */
export function UnfinishedNotice({ items }: { readonly items: readonly EnrolmentOverview[] }): React.JSX.Element[] {
  const { t } = useTranslation('later');
  return items.map(({ backupId, label }) => (
    <Notice
      key={backupId}
      text={t('unrestored.unfinished', { label })}
      action={t('unrestored.finish')}
      to={`/enrolments/${backupId}`}
    />
  ));
}

/** Says that guardians hold items of her key that this device lacks, as after she has opened an old key file. */
export function OtherItemsNotice(): React.JSX.Element | null {
  const { t } = useTranslation(['app', 'later']);
  const { federations = [], backups = [] } = useOverview().data ?? {};
  const inUse = federations.filter(({ federationId }) => backups.some((each) => each.federationId === federationId));
  const left = useCheckUps(inUse, { asks: true }).flatMap(({ otherBackups = [] }) => otherBackups).length;
  return left === 0 ? null : (
    <Notice text={t('unrestored.others', { left })} action={t('start.recover')} to="/recover" />
  );
}
