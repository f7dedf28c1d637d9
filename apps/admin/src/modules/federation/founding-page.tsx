import { Alert, Button, Group, SimpleGrid, Stack, Text, Title } from '@mantine/core';
import type { CardResponse } from '@wardkeep/protocol/internal';
import {
  CopyText,
  ErrorNotice,
  Hint,
  Icon,
  Page,
  PublicWords,
  QrCode,
  SectionCard,
  UnsavedInputGuard,
} from '@wardkeep/ui';
import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { Link, Navigate } from 'react-router';
import { useAdminQuery, useCard, useFederation, useMe } from '../../api/queries.js';
import { Loading } from '../../shell/loading.js';
import { Invitation } from '../reshare/invitation.js';
import { useCardDraft } from './card-draft.js';
import { NodeForm } from './node-form.js';
import { OtherCards } from './other-cards.js';
import { ProposalPanel } from './proposal-panel.js';
import { ProposeForm } from './propose-form.js';

/** Polled, because progress on other nodes raises no event here. */
const EVERY_MS = 4000;

interface ExchangeCardsProps {
  readonly card: CardResponse;
  readonly draft: ReturnType<typeof useCardDraft>;
}

/** Shows this node's card and collects the other guardians' cards. */
function ExchangeCards({ card, draft }: ExchangeCardsProps): React.JSX.Element {
  const { t } = useTranslation();
  return (
    <SimpleGrid cols={{ base: 1, md: 2 }} spacing="xl">
      <Stack>
        <Title order={3}>{t('cards.own')}</Title>
        <Hint>{t('cards.ownText')}</Hint>
        <QrCode text={card.card} label={t('cards.ownQr', { name: card.name })} />
        <Group justify="center">
          <CopyText text={card.card} label={t('cards.copy')} />
        </Group>
      </Stack>
      <Stack>
        <Title order={3}>{t('cards.others')}</Title>
        <OtherCards draft={draft} />
      </Stack>
    </SimpleGrid>
  );
}

function Preparing(): React.JSX.Element {
  const { t } = useTranslation();
  const card = useCard();
  const isAdmin = useMe().data?.role === 'admin';
  const draft = useCardDraft(card.data?.signingKey ?? '');
  if (card.data === undefined) return <ErrorNotice error={card.error} />;
  return (
    <>
      <SectionCard title={t('founding.steps.node')} text={t('founding.steps.nodeText')}>
        {card.data.isFixed || !isAdmin ? (
          <Text>
            {card.data.name}, {card.data.urls.join(', ')}
          </Text>
        ) : (
          <NodeForm key={card.data.card} card={card.data} />
        )}
      </SectionCard>
      <SectionCard title={t('founding.steps.cards')} text={t('founding.steps.cardsText')}>
        <Hint>{t('founding.sizeAdvice')}</Hint>
        <ExchangeCards card={card.data} draft={draft} />
      </SectionCard>
      {isAdmin ? (
        <SectionCard title={t('founding.steps.propose')} text={t('founding.steps.proposeText')}>
          <UnsavedInputGuard isStored={false}>
            <ProposeForm cards={draft.cards.map((one) => one.text)} />
          </UnsavedInputGuard>
        </SectionCard>
      ) : null}
      <Alert color="gray" icon={<Icon name="clock" />} role="status">
        {t('founding.waiting')}
      </Alert>
    </>
  );
}

function Sealed(): React.JSX.Element {
  const { t } = useTranslation();
  const config = useFederation().data?.config;
  const isNewcomer = config?.guardians.some(({ self }) => self) === false;
  const draft = useCardDraft('');
  const { clear } = draft;
  const isLeftOver = draft.cards.length > 0;
  useEffect(() => {
    if (isLeftOver) clear();
  }, [isLeftOver, clear]);
  // The reshare page shows a newcomer's progress and next steps.
  if (isNewcomer) return <Navigate replace to="/renewal" />;
  return (
    <SectionCard title={t('founding.sealed', { name: config?.name ?? '' })} text={t('founding.sealedText')}>
      {config === undefined || config === null ? null : (
        <PublicWords kind="fingerprint" words={config.fingerprint} label={t('federation.fingerprint')} />
      )}
      <div>
        <Button component={Link} to="/invites" leftSection={<Icon name="ticket" />}>
          {t('founding.next')}
        </Button>
      </div>
    </SectionCard>
  );
}

/** The founding ceremony. The node stores each step, so it resumes after a closed tab. */
export default function FoundingPage(): React.JSX.Element {
  const { t } = useTranslation();
  const federation = useFederation(EVERY_MS);
  const isSealed = federation.data?.sealed === true;
  const proposals = useAdminQuery('proposals', { query: { preflight: true }, everyMs: EVERY_MS, isWanted: !isSealed });
  const invitation = useAdminQuery('invitation', { everyMs: EVERY_MS, isWanted: !isSealed }).data?.invitation ?? null;
  const isAdmin = useMe().data?.role === 'admin';
  const running = proposals.data?.proposals.find(({ status }) => status === 'proposed' || status === 'signed');
  return (
    <Page title={t('founding.title')} text={t('founding.text')}>
      <ErrorNotice error={federation.error ?? proposals.error} />
      {proposals.isPending && !isSealed ? <Loading /> : null}
      {isSealed ? <Sealed /> : null}
      {isSealed || invitation === null ? null : <Invitation invitation={invitation} isAdmin={isAdmin} />}
      {!isSealed && running !== undefined ? <ProposalPanel key={running.configId} proposal={running} /> : null}
      {!isSealed && running === undefined && invitation?.isAccepted !== true && proposals.isSuccess ? (
        <Preparing />
      ) : null}
    </Page>
  );
}
