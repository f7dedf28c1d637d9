import { Alert, Badge, Button, Group, Stack, Text } from '@mantine/core';
import type { CreatedInvite, InviteView } from '@wardkeep/operator';
import {
  CopyText,
  EmptyState,
  ErrorNotice,
  Hint,
  Icon,
  Page,
  PublicWords,
  QrCode,
  SectionCard,
  useFormat,
} from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useAdminQuery, useFederation, useMe } from '../../../api/queries.js';
import { useAction } from '../../../api/use-action.js';
import { ConfirmButton } from '../../../shell/confirm-button.js';
import { Loading } from '../../../shell/loading.js';
import { PrintButton } from '../../../shell/print-button.js';
import { BackToMembers } from '../../members/back-link.js';
import { useInviting } from '../../members/use-inviting.js';
import { findSelf } from '../find-self.js';
import { InviteForm } from './invite-form.js';

const COLORS: Readonly<Record<InviteView['status'], string>> = {
  open: 'green',
  'used-up': 'blue',
  expired: 'gray',
  revoked: 'red',
};

/** An invite to show or print. Its code cannot be retrieved later. */
function InviteSheet(props: { readonly invite: CreatedInvite; readonly onClose: () => void }): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const { invite } = props;
  const [home] = invite.link.split('/#');
  const config = useFederation().data?.config;
  const self = findSelf(config);
  return (
    <Page
      title={t('invites.sheetTitle', { federation: config?.name ?? '' })}
      text={t('invites.sheetText', { count: invite.uses, expires: format.date(invite.expiresAt) })}
      aside={
        <Group gap="sm" className="ward-no-print">
          <PrintButton />
          <Button size="sm" onClick={props.onClose}>
            {t('common.done')}
          </Button>
        </Group>
      }
    >
      <Alert color="yellow" icon={<Icon name="warning" />} className="ward-no-print">
        {t('invites.once')}
      </Alert>
      <Stack align="center" className="ward-card">
        <QrCode text={invite.link} label={t('invites.qr')} />
        <Text className="ward-mono" size="sm">
          {invite.link}
        </Text>
        <div className="ward-no-print">
          <CopyText text={invite.link} label={t('invites.copy')} />
        </div>
      </Stack>
      {self === undefined ? null : (
        <Stack gap={4}>
          <Text>{t('invites.sheetScan', { url: home })}</Text>
          <Text c="dimmed">{t('invites.sheetContact', { name: self.name, contact: self.contact })}</Text>
        </Stack>
      )}
      {config === undefined || config === null ? null : (
        <Stack gap="xs">
          <Text fw={600}>{t('invites.sheetWords')}</Text>
          <PublicWords kind="fingerprint" words={config.fingerprint} label={t('federation.fingerprint')} />
        </Stack>
      )}
    </Page>
  );
}

function InviteRow(props: { readonly invite: InviteView; readonly mayChange: boolean }): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const { invite } = props;
  const revoke = useAction('revokeInvite', { refetch: ['invites'], done: t('invites.revoked') });
  return (
    <li className="admin-row">
      <Stack gap={6}>
        <Group justify="space-between" gap="xs">
          <div>
            {invite.label === null ? null : <Text fw={650}>{invite.label}</Text>}
            <Text fw={invite.label === null ? 650 : 400}>
              {t('invites.used', { used: invite.used, uses: invite.uses })}
            </Text>
          </div>
          <Badge color={COLORS[invite.status]}>{t(`invites.status.${invite.status}`)}</Badge>
        </Group>
        <Hint>
          {t('invites.line', {
            created: format.date(invite.createdAt),
            expires: format.date(invite.expiresAt),
            quota: format.bytes(invite.quotaBytes),
            guardian: invite.issuerIndex,
          })}
        </Hint>
        <Text size="xs" c="dimmed" className="ward-mono">
          {invite.inviteId}
        </Text>
        <ErrorNotice error={revoke.error} />
        {props.mayChange && invite.status === 'open' ? (
          <ConfirmButton
            label={t('invites.revoke')}
            question={t('invites.revokeAsk')}
            yes={t('invites.revokeYes')}
            loading={revoke.isPending}
            onYes={() => revoke.mutate({ params: { id: invite.inviteId } })}
          />
        ) : null}
      </Stack>
    </li>
  );
}

/** Invites that name nobody, as wallets need them. Every guardian honours those created here. */
export default function InvitesPage(): React.JSX.Element {
  const { t } = useTranslation();
  const invites = useAdminQuery('invites', { everyMs: 15_000 });
  const closedBy = invites.data?.closedBy;
  const mayChange = useMe().data?.role === 'admin' && closedBy !== 'not-guardian';
  const { mayInvite, notices } = useInviting();
  const [made, setMade] = useState<CreatedInvite | null>(null);
  if (made !== null) return <InviteSheet invite={made} onClose={() => setMade(null)} />;
  const all = invites.data?.invites ?? [];
  return (
    <Page title={t('invites.title')} text={t('invites.text')} aside={<BackToMembers />}>
      {notices}
      {mayInvite ? (
        <SectionCard title={t('invites.new')}>
          <InviteForm onMade={setMade} />
        </SectionCard>
      ) : null}
      <ErrorNotice error={invites.error} />
      {invites.isPending ? <Loading /> : null}
      {closedBy === null && all.length === 0 ? (
        <EmptyState icon="ticket" title={t('invites.emptyTitle')} text={t('invites.emptyText')} />
      ) : null}
      {all.length === 0 ? null : (
        <SectionCard title={t('invites.all')}>
          <ul className="admin-list">
            {all.map((invite) => (
              <InviteRow key={invite.inviteId} invite={invite} mayChange={mayChange} />
            ))}
          </ul>
        </SectionCard>
      )}
    </Page>
  );
}
