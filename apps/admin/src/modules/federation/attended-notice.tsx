import { Alert, Text } from '@mantine/core';
import type { FederationStatus } from '@wardkeep/protocol/internal';
import { Icon, useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';

/** Names the guardians, including this one, that were restored on their operator's word alone. */
export function AttendedNotice({ instances, config, acting }: FederationStatus): React.JSX.Element | null {
  const { t } = useTranslation();
  const format = useFormat();
  const attended = instances.filter(({ isAttended }) => isAttended).map(({ guardian }) => guardian);
  const names = config?.guardians.filter(({ index }) => attended.includes(index)).map(({ name }) => name) ?? [];
  if (names.length === 0) return null;
  return (
    <Alert
      color="yellow"
      icon={<Icon name="warning" />}
      title={t('federation.attended', { names: format.list(names), count: names.length })}
      role="status"
    >
      <Text size="sm">{t('federation.attendedText')}</Text>
      {acting ? <Link to="/renewal">{t('federation.attendedFinish')}</Link> : null}
    </Alert>
  );
}
