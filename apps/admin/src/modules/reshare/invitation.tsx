import { Alert, Text } from '@mantine/core';
import type { InvitationView } from '@wardkeep/operator';
import { FederationSize } from '@wardkeep/protocol/internal';
import { Hint, Icon, PublicWords, SectionCard, useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { useAction } from '../../api/use-action.js';
import { ConfirmFingerprint } from '../federation/confirm-fingerprint.js';
import { SizeFacts } from '../federation/size-facts.js';
import { SwitchNotice } from '../federation/suite-notices.js';

interface Props {
  readonly invitation: InvitationView;
  readonly isAdmin: boolean;
}

function Join({ reshareId }: Pick<InvitationView, 'reshareId'>): React.JSX.Element {
  const { t } = useTranslation();
  const join = useAction('acceptInvitation', { refetch: ['invitation', 'federation'] });
  return (
    <ConfirmFingerprint
      label={t('invitation.join')}
      action={join}
      onConfirm={() => join.mutate({ body: { reshareId } })}
    />
  );
}

/** An invitation for this node to join an existing federation. */
export function Invitation({ invitation, isAdmin }: Props): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const { successor, reshareId, isAccepted, deadline } = invitation;
  const { guardians, recoverThreshold, approvalThreshold, name } = successor;
  return (
    <SectionCard title={t('invitation.title', { name })} text={isAccepted ? undefined : t('invitation.text')}>
      <Text fw={600}>{t('invitation.who')}</Text>
      <ul className="admin-list">
        {guardians.map((guardian) => (
          <li key={guardian.index} className="admin-row">
            <Text fw={600}>
              {guardian.index}. {guardian.name} {guardian.self ? t('federation.self') : ''}
            </Text>
            <Text size="sm">{guardian.contact}</Text>
            <Text size="sm" c="dimmed" className="ward-mono">
              {guardian.urls[0]}
            </Text>
          </li>
        ))}
      </ul>
      {invitation.switchesSuite ? <SwitchNotice /> : null}
      <SizeFacts size={FederationSize.of(guardians.length, recoverThreshold, approvalThreshold)} />
      <Text fw={600}>{t('reshare.words')}</Text>
      <Hint>{t('reshare.wordsText')}</Hint>
      <PublicWords kind="fingerprint" words={successor.fingerprint} label={t('federation.fingerprint')} />
      {isAccepted ? (
        <Alert color="green" icon={<Icon name="check" />} title={t('invitation.joined')} role="status">
          {t('invitation.joinedText')}
        </Alert>
      ) : (
        <Text size="sm">{t('invitation.until', { time: format.time(deadline) })}</Text>
      )}
      {isAdmin && !isAccepted ? <Join reshareId={reshareId} /> : null}
    </SectionCard>
  );
}
