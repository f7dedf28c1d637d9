import { Alert, Badge, Button, Checkbox, Group, Radio, Stack, Title } from '@mantine/core';
import { useForm } from '@mantine/form';
import type { ConfigView, PeerView } from '@wardkeep/operator';
import { FederationSize, RESHARE_REASONS } from '@wardkeep/protocol/internal';
import { ErrorNotice, Icon, SectionCard } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { useSearchParams } from 'react-router';
import { useAction } from '../../api/use-action.js';
import { useCardDraft } from '../federation/card-draft.js';
import { OtherCards } from '../federation/other-cards.js';
import { ThresholdFields } from '../federation/threshold-fields.js';
import { changesOf, type ReshareDraft, requestOf } from './reshare-draft.js';
import { WhoFacts } from './who-facts.js';
import { MaySwitchHint } from '../federation/suite-notices.js';

interface Props {
  readonly config: ConfigView;
  readonly peers: readonly PeerView[];
  readonly onDone: () => void;
}

export function ProposeReshare({ config, peers, onDone }: Props): React.JSX.Element {
  const { t } = useTranslation();
  const members = config.guardians.map(({ signingKey }) => signingKey);
  const draft = useCardDraft('', { members, key: 'wardkeep-joining-cards' });
  const { cards } = draft;
  // The checklist after a restore names the guardians that have not returned.
  const [search] = useSearchParams();
  const leaving = peers.map(({ index }) => String(index)).filter((index) => search.getAll('lost').includes(index));
  const reason = leaving.length === 0 ? 'routine' : 'loss';
  const form = useForm<ReshareDraft>({
    initialValues: { reason, leaving, recoverThreshold: null, approvalThreshold: null },
  });
  const changes = changesOf(form.values, config, cards);
  const { size, thresholds } = changes;
  const guardians = changes.stays.length + changes.joins.length;
  const propose = useAction('proposeReshare', {
    refetch: ['reshares'],
    done: t('reshare.proposed'),
    onDone: () => {
      draft.clear();
      onDone();
    },
  });
  return (
    <form onSubmit={form.onSubmit((values) => propose.mutate({ body: requestOf(values, changes, cards) }))}>
      <Stack gap="lg">
        <SectionCard title={t('reshare.reason')}>
          <Radio.Group aria-label={t('reshare.reason')} {...form.getInputProps('reason')}>
            <Stack gap="sm">
              {RESHARE_REASONS.map((reason) => (
                <Radio
                  key={reason}
                  value={reason}
                  label={t(`reshare.reasons.${reason}`)}
                  description={t(`reshare.reasonsText.${reason}`)}
                />
              ))}
            </Stack>
          </Radio.Group>
        </SectionCard>
        <SectionCard title={t('reshare.leave')} text={t('reshare.leaveText')}>
          <Checkbox.Group aria-label={t('reshare.leave')} {...form.getInputProps('leaving')}>
            <Stack gap="sm">
              {config.guardians.map(({ index, name, self }) => (
                <Group key={index} gap="sm">
                  <Checkbox
                    value={String(index)}
                    label={`${String(index)}. ${name} ${self ? t('federation.self') : ''}`.trim()}
                  />
                  {peers.some((peer) => peer.index === index && peer.reachable === false) ? (
                    <Badge color="red">{t('peer.unreachable')}</Badge>
                  ) : null}
                </Group>
              ))}
            </Stack>
          </Checkbox.Group>
        </SectionCard>
        <SectionCard title={t('reshare.join')} text={t('reshare.joinText')}>
          <OtherCards draft={draft} />
        </SectionCard>
        <SectionCard title={t('reshare.changes')}>
          <WhoFacts {...changes} />
          {guardians < FederationSize.MINIMUM ? (
            <Alert color="yellow" icon={<Icon name="info" />} role="status">
              {t('reshare.tooFew', { count: FederationSize.MINIMUM - guardians })}
            </Alert>
          ) : (
            <>
              <Title order={3}>{t('reshare.thresholds')}</Title>
              <ThresholdFields
                guardians={guardians}
                thresholds={thresholds}
                inputProps={(name) => form.getInputProps(name)}
              />
            </>
          )}
          <MaySwitchHint />
          <ErrorNotice error={propose.error} />
          <div>
            <Button type="submit" disabled={size === null} loading={propose.isPending}>
              {t('reshare.submit')}
            </Button>
          </div>
        </SectionCard>
      </Stack>
    </form>
  );
}
