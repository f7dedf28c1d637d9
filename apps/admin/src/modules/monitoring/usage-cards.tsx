import { Anchor, Progress, Table, Text } from '@mantine/core';
import type { MembersResponse } from '@wardkeep/operator';
import { SectionCard, useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { Fact } from '../../shell/facts.js';

export function UsageSummary({ members }: { readonly members: MembersResponse }): React.JSX.Element {
  const { t } = useTranslation();
  const { backups, owners, missing, quarantined } = members;
  if (backups + missing + quarantined === 0) {
    return (
      <Text>
        {t('members.emptyText')}{' '}
        <Anchor component={Link} to="/members" underline="always">
          {t('founding.next')}
        </Anchor>
      </Text>
    );
  }
  const notes = (['underHeld', 'missing', 'quarantined'] as const).filter((name) => members[name] > 0);
  return (
    <>
      <Text>{t('members.summary', { count: backups, people: t('members.people', { count: owners }) })}</Text>
      {notes.map((name) => (
        <Text key={name}>{t(`members.trouble.${name}`, { count: members[name] })}</Text>
      ))}
    </>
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
    <SectionCard title={t('members.storage')} text={t('members.text')}>
      <Numbers members={members} />
      <Text>
        {freeBytes === null
          ? t('members.stored', { size: format.bytes(storedBytes) })
          : t('members.storedFree', { size: format.bytes(storedBytes), free: format.bytes(freeBytes) })}
      </Text>
      {freeBytes === null ? null : <Progress value={Math.round(share)} size="lg" aria-label={t('members.storage')} />}
    </SectionCard>
  );
}

/** Storage statistics. The node knows no owner names. */
export function UsageCards({ members }: { readonly members: MembersResponse }): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  return (
    <>
      <Storage members={members} />
      {members.byInvite.length === 0 ? null : (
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
                {members.byInvite.map((row) => (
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
  );
}
