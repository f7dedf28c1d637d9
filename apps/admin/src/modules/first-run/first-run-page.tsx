import { Alert, Anchor, Button, Stack, Text } from '@mantine/core';
import { useMutation } from '@tanstack/react-query';
import type { CardResponse, FirstRunStep } from '@wardkeep/operator';
import { ErrorNotice, Hint, Icon, Page, SectionCard } from '@wardkeep/ui';
import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Navigate } from 'react-router';
import { useAdminQuery, useCard, useFederation, useIsFirstRun } from '../../api/queries.js';
import { useAction } from '../../api/use-action.js';
import { Loading } from '../../shell/loading.js';
import { saveAll, type SaveTyped, StepForms } from '../../shell/step-forms.js';
import { SparePasskey } from '../auth/spare-passkey.js';
import { AddressCheck } from '../federation/address-check.js';
import { Ceremony, EVERY_MS, OwnCard, Preparing } from '../federation/founding-page.js';
import { NodeForm } from '../federation/node-form.js';
import { findReplacement } from '../federation/replaced-notice.js';
import { AlertsSetup } from '../notifications/alerts-setup.js';
import { FirstShareFile } from './first-share-file.js';

interface StepProps {
  readonly card: CardResponse;
  readonly go: (step: FirstRunStep | null) => void;
  /** Receives the setup code that authorizes the restore. */
  readonly onRestore: (code: string) => void;
}

function Details({ card, go }: StepProps): React.JSX.Element {
  return (
    <div className="ward-card">
      <NodeForm card={card} onContinue={() => go('address')} />
    </div>
  );
}

function Address({ card }: StepProps): React.JSX.Element {
  const { t } = useTranslation();
  return (
    <Stack className="ward-card">
      <Anchor href={card.urls[0] ?? ''} target="_blank" rel="noreferrer" fw={600} style={{ overflowWrap: 'anywhere' }}>
        {card.urls[0]}
      </Anchor>
      <AddressCheck card={card.card} whose="own" />
      <Text size="sm">{t('firstRun.address.outside')}</Text>
    </Stack>
  );
}

function Choice({ go, onRestore }: StepProps): React.JSX.Element {
  const { t } = useTranslation();
  const restore = useAction('createRestoreCode', { onDone: ({ code }) => onRestore(code) });
  return (
    <>
      {(['found', 'join'] as const).map((step) => (
        <Stack key={step} className="ward-card" gap="xs">
          <Button onClick={() => go(step)}>{t(`firstRun.${step}.title`)}</Button>
          <Hint>{t(`firstRun.federation.${step}`)}</Hint>
        </Stack>
      ))}
      <Stack className="ward-card" gap="xs">
        <Button variant="default" loading={restore.isPending} onClick={() => restore.mutate({})}>
          {t('restore.title')}
        </Button>
        <Hint>{t('firstRun.federation.restore')}</Hint>
        <ErrorNotice error={restore.error} />
      </Stack>
    </>
  );
}

function Found(): React.JSX.Element {
  return (
    <Ceremony>
      <Preparing isWizard />
    </Ceremony>
  );
}

function Join({ card }: StepProps): React.JSX.Element {
  const { t } = useTranslation();
  return (
    <Ceremony>
      <SectionCard title={t('firstRun.join.send')} text={t('firstRun.join.sendText')}>
        <OwnCard card={card} />
      </SectionCard>
      <Alert color="gray" icon={<Icon name="clock" />} role="status">
        {t('firstRun.join.waiting')}
      </Alert>
    </Ceremony>
  );
}

interface Step {
  /** The first step, which creates the operator, comes before this page. */
  readonly number: number;
  readonly Content: (props: StepProps) => React.JSX.Element;
  readonly back?: FirstRunStep;
  readonly next?: FirstRunStep;
}

const STEPS: Readonly<Record<FirstRunStep, Step>> = {
  node: { number: 2, Content: Details },
  address: { number: 3, Content: Address, back: 'node', next: 'alerts' },
  alerts: { number: 4, Content: AlertsSetup, back: 'address', next: 'federation' },
  federation: { number: 5, Content: Choice, back: 'alerts' },
  found: { number: 5, Content: Found, back: 'federation' },
  join: { number: 5, Content: Join, back: 'federation' },
  'share-file': { number: 6, Content: ({ go }) => <FirstShareFile onDone={() => go(null)} /> },
};

/** What the node has done outranks the recorded step: another tab, a command or a restore may have moved it on. */
function stepOf(recorded: FirstRunStep, { isFixed }: CardResponse, hasFederation: boolean): FirstRunStep {
  if (hasFederation) return 'share-file';
  if (isFixed) return recorded === 'join' ? 'join' : 'found';
  return recorded === 'share-file' ? 'federation' : recorded;
}

function StepPage({
  step,
  card,
  onRestore,
}: Omit<StepProps, 'go'> & { readonly step: FirstRunStep }): React.JSX.Element {
  const { t } = useTranslation();
  const move = useAction('setFirstRun', { refetch: ['firstRun'] });
  const [forms] = useState(() => new Set<SaveTyped>());
  const leave = useMutation({
    mutationFn: (_: FirstRunStep | null) => saveAll(forms),
    onSuccess: (isSaved, to) => {
      if (isSaved) move.mutate({ body: { step: to } });
    },
  });
  const go: StepProps['go'] = (to) => leave.mutate(to);
  const { number, Content, back, next } = STEPS[step];
  useEffect(() => {
    window.scrollTo(0, 0);
  }, []);
  return (
    <Page
      title={t(`firstRun.${step}.title`)}
      text={t(`firstRun.${step}.text`)}
      step={[number, STEPS['share-file'].number]}
    >
      {step === 'node' ? <SparePasskey /> : null}
      <StepForms value={forms}>
        {/* Once a form is submitted, it reports its own result. */}
        <div style={{ display: 'contents' }} onSubmit={() => leave.reset()}>
          <Content card={card} go={go} onRestore={onRestore} />
        </div>
      </StepForms>
      <ErrorNotice error={leave.error ?? move.error} />
      {leave.data === false ? (
        <Alert color="orange" icon={<Icon name="warning" />} title={t('firstRun.unsaved')} role="alert">
          <Text size="sm">{t('firstRun.unsavedText')}</Text>
          <Button mt="xs" variant="default" onClick={() => move.mutate({ body: { step: leave.variables } })}>
            {t('firstRun.discard')}
          </Button>
        </Alert>
      ) : null}
      {next === undefined ? null : (
        <Button loading={leave.isPending || move.isPending} onClick={() => go(next)}>
          {t('firstRun.continue')}
        </Button>
      )}
      {back === undefined || card.isFixed ? null : (
        <Stack gap={0}>
          <Button variant="subtle" onClick={() => go('node')}>
            {t('firstRun.correct')}
          </Button>
          {back === 'node' ? null : (
            <Button variant="subtle" onClick={() => go(back)}>
              {t('restore.back')}
            </Button>
          )}
        </Stack>
      )}
    </Page>
  );
}

/** A restored guardian has no wizard to finish: the checklist on Health takes its place. */
function EndWizard(): React.JSX.Element {
  const { mutate, error } = useAction('setFirstRun', { refetch: ['firstRun'] });
  useEffect(() => mutate({ body: { step: null } }), [mutate]);
  return error === null ? <Loading /> : <ErrorNotice error={error} />;
}

/** The wizard of a node that was started on an empty folder. The node keeps its place. */
export default function FirstRunPage({ onRestore }: Pick<StepProps, 'onRestore'>): React.JSX.Element {
  const recorded = useAdminQuery('firstRun').data?.step ?? null;
  const card = useCard();
  const federation = useFederation(EVERY_MS);
  if (useIsFirstRun() === false) return <Navigate replace to="/" />;
  if (recorded === null || card.isPending || federation.isPending) return <Loading />;
  if (card.data === undefined || federation.data === undefined)
    return <ErrorNotice error={card.error ?? federation.error} />;
  const { putBack, instances, self } = federation.data;
  const isRestored = putBack?.isRestored === true || instances.some(({ guardian }) => guardian === self);
  if (isRestored || findReplacement(federation.data) !== null) return <EndWizard />;
  const step = stepOf(recorded, card.data, federation.data.sealed);
  return <StepPage key={step} step={step} card={card.data} onRestore={onRestore} />;
}
