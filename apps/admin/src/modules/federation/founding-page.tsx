import { Alert, Button, Group, Radio, SimpleGrid, Stack, Text, Title } from '@mantine/core';
import type { CardResponse, ProposalView } from '@wardkeep/operator';
import { encodeCardCode, parseCardBundle } from '@wardkeep/protocol/internal';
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
  useFormat,
} from '@wardkeep/ui';
import { type ReactNode, useEffect, useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link, Navigate } from 'react-router';
import { useAdminQuery, useCard, useFederation, useIsFirstRun, useMe } from '../../api/queries.js';
import { Loading } from '../../shell/loading.js';
import { Invitation } from '../reshare/invitation.js';
import { useCardDraft } from './card-draft.js';
import { NodeForm } from './node-form.js';
import { OtherCards } from './other-cards.js';
import { ProposalPanel } from './proposal-panel.js';
import { ProposeForm } from './propose-form.js';

/** Polled, because progress on other nodes raises no event here. */
export const EVERY_MS = 4000;

interface ExchangeCardsProps {
  readonly card: CardResponse;
  readonly draft: ReturnType<typeof useCardDraft>;
}

export function OwnCard({ card }: { readonly card: CardResponse }): React.JSX.Element {
  const { t } = useTranslation();
  const code = useMemo(() => encodeCardCode(parseCardBundle(card.card)), [card.card]);
  return (
    <Stack>
      <Title order={3}>{t('cards.own')}</Title>
      <Hint>{t('cards.ownText')}</Hint>
      <QrCode text={card.card} label={t('cards.ownQr', { name: card.name })} />
      <Group justify="center">
        <CopyText text={code} label={t('cards.copy')} />
      </Group>
    </Stack>
  );
}

/** Shows this node's card and collects the other guardians' cards. */
function ExchangeCards({ card, draft }: ExchangeCardsProps): React.JSX.Element {
  const { t } = useTranslation();
  return (
    <SimpleGrid cols={{ base: 1, md: 2 }} spacing="xl">
      <OwnCard card={card} />
      <Stack>
        <Title order={3}>{t('cards.others')}</Title>
        <OtherCards draft={draft} />
      </Stack>
    </SimpleGrid>
  );
}

/** The wizard has asked for the node's details already, and numbers its own steps. */
export function Preparing({ isWizard = false }: { readonly isWizard?: boolean }): React.JSX.Element {
  const { t } = useTranslation();
  const card = useCard();
  const isAdmin = useMe().data?.role === 'admin';
  const draft = useCardDraft(card.data?.signingKey ?? '');
  if (card.data === undefined) return <ErrorNotice error={card.error} />;
  return (
    <>
      {isWizard ? null : (
        <SectionCard title={t('founding.steps.node')} text={t('founding.steps.nodeText')}>
          {card.data.isFixed || !isAdmin ? (
            <Text>
              {card.data.name}, {card.data.urls.join(', ')}
            </Text>
          ) : (
            <NodeForm key={card.data.card} card={card.data} />
          )}
        </SectionCard>
      )}
      <SectionCard
        title={t(isWizard ? 'firstRun.found.cards' : 'founding.steps.cards')}
        text={t('founding.steps.cardsText')}
      >
        <Hint>{t('founding.sizeAdvice')}</Hint>
        <ExchangeCards card={card.data} draft={draft} />
      </SectionCard>
      {isAdmin ? (
        <SectionCard
          title={t(isWizard ? 'firstRun.found.propose' : 'founding.steps.propose')}
          text={t('founding.steps.proposeText')}
        >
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
        <Button component={Link} to="/members" leftSection={<Icon name="people" />}>
          {t('founding.next')}
        </Button>
      </div>
    </SectionCard>
  );
}

/** Other nodes are not told that a proposal was abandoned, so its replacement arrives beside it. */
function OpenProposals({ open }: { readonly open: readonly ProposalView[] }): React.JSX.Element | null {
  const { t } = useTranslation();
  const format = useFormat();
  const [chosen, setChosen] = useState('');
  const newestFirst = open.toSorted((a, b) => b.proposedAt - a.proposedAt);
  const shown =
    open.find(({ configId }) => configId === chosen) ??
    open.find(({ status }) => status === 'signed') ??
    newestFirst[0];
  if (shown === undefined) return null;
  return (
    <>
      {open.length === 1 ? null : (
        <Alert color="orange" icon={<Icon name="warning" />} title={t('proposal.several')} role="alert">
          <Text size="sm">{t('proposal.severalText')}</Text>
          <Radio.Group mt="sm" label={t('proposal.show')} value={shown.configId} onChange={setChosen}>
            {newestFirst.map(({ configId, name, proposedAt }) => (
              <Radio key={configId} mt="sm" value={configId} label={`${name} (${format.time(proposedAt)})`} />
            ))}
          </Radio.Group>
        </Alert>
      )}
      <ProposalPanel key={shown.configId} proposal={shown} />
    </>
  );
}

const isAbandonedAfterSigning = ({ status, guardians, signedBy }: ProposalView): boolean =>
  status === 'refused' && guardians.some(({ self, index }) => self && signedBy.includes(index));

/** The proposal or invitation that this node has received, or else `children`, which prepare one. */
export function Ceremony({ children }: { readonly children: ReactNode }): React.JSX.Element {
  const { t } = useTranslation();
  const proposals = useAdminQuery('proposals', { query: { preflight: true }, everyMs: EVERY_MS });
  const invitation = useAdminQuery('invitation', { everyMs: EVERY_MS }).data?.invitation ?? null;
  const isAdmin = useMe().data?.role === 'admin';
  const all = proposals.data?.proposals ?? [];
  const open = all.filter(({ status }) => status === 'proposed' || status === 'signed');
  return (
    <>
      <ErrorNotice error={proposals.error} />
      {proposals.isPending ? <Loading /> : null}
      {invitation === null ? null : <Invitation invitation={invitation} isAdmin={isAdmin} />}
      {all.filter(isAbandonedAfterSigning).map(({ configId, name }) => (
        <Alert key={configId} color="orange" icon={<Icon name="warning" />} role="alert">
          {t('proposal.stillSigned', { name })}
        </Alert>
      ))}
      <OpenProposals open={open} />
      {open.length === 0 && invitation?.isAccepted !== true && proposals.data !== undefined ? children : null}
    </>
  );
}

/** The founding ceremony. The node stores each step, so it resumes after a closed tab. */
export default function FoundingPage(): React.JSX.Element {
  const { t } = useTranslation();
  const federation = useFederation(EVERY_MS);
  if (useIsFirstRun() === true) return <Navigate replace to="/first-run" />;
  return (
    <Page title={t('founding.title')} text={t('founding.text')}>
      <ErrorNotice error={federation.error} />
      {federation.data?.sealed === true ? (
        <Sealed />
      ) : (
        <Ceremony>
          <Preparing />
        </Ceremony>
      )}
    </Page>
  );
}
