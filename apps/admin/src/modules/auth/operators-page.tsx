import { Alert, Table, Text } from '@mantine/core';
import { ErrorNotice, Icon, Page, SectionCard, useFormat, useNow } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { useAdminQuery, useMe } from '../../api/queries.js';
import { Loading } from '../../shell/loading.js';
import { LoginList } from './login-list.js';
import { OperatorRow } from './operator-row.js';
import { ConsoleCommand } from '../../shell/console-command.js';

function AuditTrail(): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const audit = useAdminQuery('audit', { query: { limit: 100, newest: true } });
  const entries = [...(audit.data?.entries ?? [])].reverse();
  return (
    <SectionCard title={t('audit.title')} text={t('audit.text')}>
      <ErrorNotice error={audit.error} />
      <Table.ScrollContainer minWidth={680} type="native" tabIndex={0}>
        <Table>
          <Table.Thead>
            <Table.Tr>
              <Table.Th>{t('audit.at')}</Table.Th>
              <Table.Th>{t('audit.who')}</Table.Th>
              <Table.Th>{t('audit.action')}</Table.Th>
              <Table.Th>{t('audit.subject')}</Table.Th>
            </Table.Tr>
          </Table.Thead>
          <Table.Tbody>
            {entries.map((entry) => (
              <Table.Tr key={entry.id}>
                <Table.Td>{format.time(entry.at)}</Table.Td>
                <Table.Td>{entry.who}</Table.Td>
                <Table.Td className="ward-mono" style={{ whiteSpace: 'nowrap' }}>
                  {entry.action}
                </Table.Td>
                <Table.Td className="ward-mono">{entry.subject}</Table.Td>
              </Table.Tr>
            ))}
          </Table.Tbody>
        </Table>
      </Table.ScrollContainer>
    </SectionCard>
  );
}

/** Operator accounts, sessions and the audit trail. Accounts are created with the CLI. */
export default function OperatorsPage(): React.JSX.Element {
  const { t } = useTranslation();
  const now = useNow(30_000);
  const me = useMe().data;
  const operators = useAdminQuery('operators');
  return (
    <Page title={t('operators.title')} text={t('operators.text')}>
      <ErrorNotice error={operators.error} />
      {operators.isPending ? <Loading /> : null}
      <SectionCard title={t('operators.accounts')} text={t('operators.roleText')}>
        <ul className="admin-list">
          {operators.data?.operators.map((operator) => (
            <OperatorRow key={operator.name} operator={operator} isSelf={operator.name === me?.name} now={now} />
          ))}
        </ul>
        <Alert color="gray" icon={<Icon name="info" />} title={t('operators.add')}>
          <Text size="sm">{t('operators.addText')}</Text>
          <ConsoleCommand
            args={`operator ${me?.passkeyOnly === true ? 'setup-code --operator' : 'add'} NAME --role case-officer`}
          />
          <Text size="sm" mt="xs">
            {t('operators.again')}
          </Text>
          <ConsoleCommand args="operator reset NAME" />
        </Alert>
      </SectionCard>
      <LoginList title={t('logins.all')} />
      <AuditTrail />
    </Page>
  );
}
