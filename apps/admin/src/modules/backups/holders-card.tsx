import { Alert, Stack, Table, Text } from '@mantine/core';
import type { ReplicationView } from '@wardkeep/protocol/internal';
import { Icon, SectionCard, useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { useGuardianName } from './use-guardian-name.js';

function Findings({ view }: { readonly view: ReplicationView }): React.JSX.Element | null {
  const { t } = useTranslation();
  const nameOf = useGuardianName();
  const { byHolders, underReplicated, unrepairable, recoverThreshold, lacking, unknown } = view;
  if (underReplicated === 0 && unknown.length === 0) {
    return byHolders.length === 0 ? null : (
      <Alert color="green" icon={<Icon name="check" />}>
        {t('health.holders.complete')}
      </Alert>
    );
  }
  const title =
    underReplicated === 0 ? t('health.holders.partial') : t('health.holders.short', { count: underReplicated });
  return (
    <Alert color={unrepairable > 0 ? 'red' : 'yellow'} icon={<Icon name="warning" />} title={title}>
      <Stack gap="xs">
        {unrepairable === 0 ? null : (
          <Text size="sm">{t('health.holders.unrepairable', { count: unrepairable, needed: recoverThreshold })}</Text>
        )}
        {lacking.map(({ index, backups }) => (
          <Text key={index} size="sm">
            {t('health.holders.lacking', { name: nameOf(index), count: backups })}
          </Text>
        ))}
        {unknown.map(({ index, cause }) => (
          <Text key={index} size="sm">
            {t(`health.holders.unknown.${cause}`, { name: nameOf(index) })}
          </Text>
        ))}
      </Stack>
    </Alert>
  );
}

/** The last comparison with the other guardians. */
export function HoldersCard({ replication }: { readonly replication: ReplicationView | null }): React.JSX.Element {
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
      {byHolders.length === 0 ? (
        <Text>{t('health.holders.empty')}</Text>
      ) : (
        <Table>
          <Table.Thead>
            <Table.Tr>
              <Table.Th>{t('health.holders.holders')}</Table.Th>
              <Table.Th>{t('members.numbers.backups')}</Table.Th>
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
