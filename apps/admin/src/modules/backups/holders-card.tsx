import { Alert, Table, Text } from '@mantine/core';
import type { BackupHealthResponse, ReplicationView } from '@wardkeep/operator';
import { Icon, SectionCard, useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { useGuardianName } from './use-guardian-name.js';

/** The backups that guardians lack. */
export function Gaps({
  view: { unrepairable, recoverThreshold, lacking },
}: {
  readonly view: ReplicationView;
}): React.JSX.Element {
  const { t } = useTranslation();
  const nameOf = useGuardianName();
  return (
    <>
      {unrepairable === 0 ? null : (
        <Alert color="red" icon={<Icon name="warning" />}>
          {t('health.holders.unrepairable', { count: unrepairable, needed: recoverThreshold })}
        </Alert>
      )}
      {lacking.map(({ index, backups }) => (
        <Text key={index}>{t('health.holders.lacking', { name: nameOf(index), count: backups })}</Text>
      ))}
    </>
  );
}

function Findings({
  view: { byHolders, underReplicated, unknown },
}: {
  readonly view: ReplicationView;
}): React.JSX.Element {
  const { t } = useTranslation();
  const nameOf = useGuardianName();
  if (underReplicated === 0 && unknown.length === 0)
    return <Text>{t(byHolders.length === 0 ? 'health.holders.empty' : 'health.holders.complete')}</Text>;
  const title =
    underReplicated === 0 ? t('health.holders.partial') : t('health.holders.short', { count: underReplicated });
  return (
    <Alert color="yellow" icon={<Icon name="warning" />} title={title}>
      {unknown.map(({ index, cause }) => (
        <Text key={index} size="sm">
          {t(`health.holders.unknown.${cause}`, { name: nameOf(index) })}
        </Text>
      ))}
    </Alert>
  );
}

/** The last comparison with the other guardians. */
export function HoldersCard({
  health: { replication, uncompared },
}: {
  readonly health: BackupHealthResponse;
}): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  if (replication === null) return <SectionCard title={t('health.holders.title')} text={t('health.holders.never')} />;
  const { comparedAt, byHolders, guardians } = replication;
  return (
    <SectionCard
      title={t('health.holders.title')}
      text={t('health.holders.compared', { time: format.time(comparedAt) })}
    >
      <Findings view={replication} />
      {uncompared === 0 ? null : <Text>{t('health.holders.uncompared', { count: uncompared })}</Text>}
      {byHolders.length === 0 ? null : (
        <Table>
          <Table.Thead>
            <Table.Tr>
              <Table.Th>{t('health.holders.holders')}</Table.Th>
              <Table.Th>{t('health.holders.versions')}</Table.Th>
            </Table.Tr>
          </Table.Thead>
          <Table.Tbody>
            {byHolders.map(({ holders, backups }) => (
              <Table.Tr key={holders}>
                <Table.Td>{t('health.holders.of', { holders, guardians })}</Table.Td>
                <Table.Td>{format.number(backups)}</Table.Td>
              </Table.Tr>
            ))}
          </Table.Tbody>
        </Table>
      )}
    </SectionCard>
  );
}
