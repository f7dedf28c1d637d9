import { Alert, Badge, Group, Progress, Stack, Text } from '@mantine/core';
import type { ProposalView } from '@wardkeep/operator';
import { ErrorNotice, Hint, Icon, PublicWords, SectionCard } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { useMe } from '../../api/queries.js';
import { useAction } from '../../api/use-action.js';
import { ConfirmButton } from '../../shell/confirm-button.js';
import { HomeFacts } from './app-home/home-fields.js';
import { ConfigFacts } from './config-facts.js';
import { ConfirmFingerprint } from './confirm-fingerprint.js';
import { guardianName } from './find-self.js';
import { OldCardsNotice } from './suite-notices.js';

interface Props {
  readonly proposal: ProposalView;
}
function Preflight({ proposal }: Props): React.JSX.Element {
  const { t } = useTranslation();
  const { preflight } = proposal;
  if (preflight === null) return <Text c="dimmed">{t('preflight.none')}</Text>;
  if (preflight.passed) {
    return (
      <Alert color="green" icon={<Icon name="check" />} role="status">
        {t('preflight.passed', { count: proposal.guardians.length })}
      </Alert>
    );
  }
  return (
    <Alert color="yellow" icon={<Icon name="warning" />} title={t('preflight.failed')} role="status">
      <ul>
        {preflight.failures.map((failure) => (
          <li key={`${failure.code}-${String(failure.from)}-${String(failure.to)}`}>
            {t(`preflight.codes.${failure.code}`, {
              from: guardianName(proposal.guardians, failure.from),
              to: guardianName(proposal.guardians, failure.to),
            })}{' '}
            <Text span size="xs" c="dimmed" className="ward-mono">
              {failure.detail}
            </Text>
          </li>
        ))}
      </ul>
    </Alert>
  );
}

function Signatures({ proposal }: Props): React.JSX.Element {
  const { t } = useTranslation();
  const signed = proposal.signedBy.length;
  const all = proposal.guardians.length;
  return (
    <Stack gap="sm">
      <Text role="status" fw={600}>
        {t('signing.progress', { signed, all })}
      </Text>
      <Progress value={(100 * signed) / all} size="lg" aria-label={t('signing.title')} />
      <ul className="admin-list">
        {proposal.guardians.map((guardian) => {
          const hasSigned = proposal.signedBy.some((index) => index === guardian.index);
          return (
            <li key={guardian.index} className="admin-row">
              <Group justify="space-between" gap="xs">
                <div>
                  <Text fw={600}>
                    {guardian.index}. {guardian.name} {guardian.self ? t('federation.self') : ''}
                  </Text>
                  <Hint>{guardian.urls[0]}</Hint>
                </div>
                <Badge
                  color={hasSigned ? 'green' : 'gray'}
                  leftSection={<Icon name={hasSigned ? 'check' : 'clock'} size={14} />}
                >
                  {t(hasSigned ? 'signing.signed' : 'signing.waiting')}
                </Badge>
              </Group>
            </li>
          );
        })}
      </ul>
    </Stack>
  );
}

/** A founding proposal: its contents, the connectivity check, the fingerprint and the signatures. */
export function ProposalPanel({ proposal }: Props): React.JSX.Element {
  const { t } = useTranslation();
  const isAdmin = useMe().data?.role === 'admin';
  const refetch = ['proposals', 'federation', 'card'];
  const sign = useAction('sign', { refetch, done: t('signing.done') });
  const abandon = useAction('abandon', { refetch });
  const { configId, home } = proposal;
  return (
    <>
      <SectionCard
        title={t('proposal.title', { name: proposal.name })}
        text={t('proposal.by', { name: guardianName(proposal.guardians, proposal.proposedBy) })}
      >
        <OldCardsNotice config={proposal} />
        <ConfigFacts config={proposal} />
      </SectionCard>
      <SectionCard title={t('appHome.title')} text={t(home === null ? 'appHome.noneProposed' : 'appHome.foundingText')}>
        {home === null ? null : <HomeFacts home={home} />}
      </SectionCard>
      {proposal.status === 'proposed' || proposal.preflight !== null ? (
        <SectionCard title={t('preflight.title')} text={t('preflight.text')}>
          <Preflight proposal={proposal} />
        </SectionCard>
      ) : null}
      <SectionCard title={t('fingerprint.title')} text={t('fingerprint.text')}>
        <PublicWords kind="fingerprint" words={proposal.fingerprint} label={t('federation.fingerprint')} />
      </SectionCard>
      {proposal.status === 'proposed' && isAdmin ? (
        <SectionCard title={t('signing.own')} text={t('signing.ownText')}>
          <ConfirmFingerprint
            label={t('signing.sign')}
            action={sign}
            onConfirm={() => sign.mutate({ body: { configId, home } })}
          />
        </SectionCard>
      ) : null}
      <SectionCard title={t('signing.title')} text={t('signing.text')}>
        <Signatures proposal={proposal} />
        <ErrorNotice error={abandon.error} />
        {isAdmin ? (
          <ConfirmButton
            label={t('proposal.abandon')}
            question={t('proposal.abandonAsk')}
            yes={t('proposal.abandonYes')}
            loading={abandon.isPending}
            onYes={() => abandon.mutate({ body: { configId } })}
          />
        ) : null}
      </SectionCard>
    </>
  );
}
