import { Alert, Button, Progress, Table, Text } from '@mantine/core';
import type { MembersResponse } from '@wardkeep/protocol/internal';
import { EmptyState, ErrorNotice, Icon, Page, SectionCard, useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { useAdminQuery } from '../../api/queries.js';
import { Fact } from '../../shell/facts.js';
import { Loading } from '../../shell/loading.js';

function Health({ members }: { readonly members: MembersResponse }): React.JSX.Element {
  const { t } = useTranslation();
  const health = useAdminQuery('backupHealth').data;
  const underReplicated = Math.max(health?.replication?.underReplicated ?? 0, health?.damaged.backups ?? 0);
  const counts = { ...members, underReplicated };
  const troubles = (['underReplicated', 'underHeld', 'missing', 'quarantined'] as const).filter(
    (name) => counts[name] > 0,
  );
  if (troubles.length === 0) {
    return (
      <Alert color="green" icon={<Icon name="check" />}>
        {t('members.healthy')}
      </Alert>
    );
  }
  return (
    <Alert color="yellow" icon={<Icon name="warning" />} title={t('members.unhealthy')}>
      <ul>
        {troubles.map((name) => (
          <li key={name}>{t(`members.trouble.${name}`, { count: counts[name] })}</li>
        ))}
      </ul>
    </Alert>
  );
}

function Numbers({ members }: { readonly members: MembersResponse }): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const shown = ['backups', 'owners', 'committedVersions', 'stagedVersions', 'payloads'] as const;
  return (
    <dl className="admin-facts">
      {shown.map((name) => (
        <Fact key={name} label={t(`members.numbers.${name}`)} value={format.number(members[name])} isLarge />
      ))}
    </dl>
  );
}

function Storage({ members }: { readonly members: MembersResponse }): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const { storedBytes, freeBytes } = members;
  const share = freeBytes === null ? 0 : (100 * storedBytes) / Math.max(1, storedBytes + freeBytes);
  return (
    <SectionCard title={t('members.storage')}>
      <Text>
        {freeBytes === null
          ? t('members.stored', { size: format.bytes(storedBytes) })
          : t('members.storedFree', { size: format.bytes(storedBytes), free: format.bytes(freeBytes) })}
      </Text>
      {freeBytes === null ? null : <Progress value={Math.round(share)} size="lg" aria-label={t('members.storage')} />}
    </SectionCard>
  );
}

/** Storage and health statistics. The node knows no owner names. */
export default function MembersPage(): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const members = useAdminQuery('members', { everyMs: 30_000 });
  const found = members.data;
  return (
    <Page title={t('members.title')} text={t('members.text')}>
      <ErrorNotice error={members.error} />
      {members.isPending ? <Loading /> : null}
      {found?.backups === 0 ? (
        <EmptyState icon="people" title={t('members.emptyTitle')} text={t('members.emptyText')}>
          <Button component={Link} to="/invites" mt="sm" leftSection={<Icon name="ticket" />}>
            {t('invites.new')}
          </Button>
        </EmptyState>
      ) : null}
      {found === undefined ? null : (
        <>
          {found.backups === 0 && found.missing === 0 ? null : <Health members={found} />}
          <SectionCard title={t('members.kept')}>
            <Numbers members={found} />
          </SectionCard>
          <Storage members={found} />
          {found.byInvite.length === 0 ? null : (
            <SectionCard title={t('members.byInvite')} text={t('members.byInviteText')}>
              <Table.ScrollContainer minWidth={420} type="native" tabIndex={0}>
                <Table>
                  <Table.Thead>
                    <Table.Tr>
                      <Table.Th>{t('members.invite')}</Table.Th>
                      <Table.Th>{t('members.numbers.owners')}</Table.Th>
                      <Table.Th>{t('members.numbers.backups')}</Table.Th>
                      <Table.Th>{t('members.storage')}</Table.Th>
                    </Table.Tr>
                  </Table.Thead>
                  <Table.Tbody>
                    {found.byInvite.map((row) => (
                      <Table.Tr key={row.inviteId ?? ''}>
                        <Table.Td className="ward-mono">{row.inviteId?.slice(0, 8) ?? t('members.noInvite')}</Table.Td>
                        <Table.Td>{format.number(row.owners)}</Table.Td>
                        <Table.Td>{format.number(row.backups)}</Table.Td>
                        <Table.Td>{format.bytes(row.storedBytes)}</Table.Td>
                      </Table.Tr>
                    ))}
                  </Table.Tbody>
                </Table>
              </Table.ScrollContainer>
            </SectionCard>
          )}
        </>
      )}
    </Page>
  );
}
