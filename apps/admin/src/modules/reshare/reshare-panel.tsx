import { Alert, Code, List, ScrollArea, Stack, Text } from '@mantine/core';
import type { ConfigView, ReshareView } from '@wardkeep/operator';
import { FederationSize } from '@wardkeep/protocol/internal';
import { ErrorNotice, Icon, SectionCard, useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { useFederation } from '../../api/queries.js';
import { useAction } from '../../api/use-action.js';
import { ConfirmButton } from '../../shell/confirm-button.js';
import { Facts } from '../../shell/facts.js';
import { SizeFacts } from '../federation/size-facts.js';
import { ReshareAgreement } from './reshare-agreement.js';
import { ReshareDispute } from './reshare-dispute.js';
import { ReshareMisconduct } from './reshare-misconduct.js';
import { guardiansBefore } from './reshare-progress.js';
import { ReshareSteps } from './reshare-steps.js';
import { useNames } from './use-names.js';
import { WhoFacts } from './who-facts.js';
import { SwitchNotice } from '../federation/suite-notices.js';

/** Names each backup that would be left behind, and the guardians that cannot deal it. */
function LeftBehindBackups({ reshare }: { readonly reshare: ReshareView }): React.JSX.Element | null {
  const { t } = useTranslation();
  const format = useFormat();
  const namesOf = useNames(reshare);
  const backups = reshare.question?.backups;
  if (backups === undefined) return null;
  const cause = (key: 'lacking' | 'silent', guardians: readonly number[]): string =>
    guardians.length === 0 ? '' : t(`reshare.lost.${key}`, { names: format.list(namesOf(guardians)) });
  return (
    <>
      <ScrollArea.Autosize
        mah={320}
        type="auto"
        scrollbars="y"
        viewportProps={{ tabIndex: 0, role: 'group', 'aria-label': t('reshare.lost.title') }}
      >
        <List size="sm" spacing="xs" listStyleType="none" p={0}>
          {backups.map(({ manifestId, backupId, version, lacking, silent }) => (
            <List.Item key={manifestId}>
              <Code style={{ overflowWrap: 'anywhere' }}>{backupId ?? manifestId}</Code>{' '}
              {version === null ? t('reshare.lost.unknown') : t('reshare.lost.version', { version })}
              <Text size="sm">
                {cause('lacking', lacking)} {cause('silent', silent)}
              </Text>
            </List.Item>
          ))}
        </List>
      </ScrollArea.Autosize>
      <Text size="sm">{t('reshare.lost.advice')}</Text>
    </>
  );
}

interface ReshareQuestionProps {
  readonly reshare: ReshareView;
  readonly isAdmin: boolean;
}

/** The only decision for operators during a reshare: whether to leave guardians or backups behind. */
function ReshareQuestion({ reshare, isAdmin }: ReshareQuestionProps): React.JSX.Element | null {
  const { t } = useTranslation();
  const format = useFormat();
  const namesOf = useNames(reshare);
  const consent = useAction('consentToReshare', { refetch: ['reshares'], done: t('reshare.consented') });
  const { question, reshareId, stage } = reshare;
  if (question === null) return null;
  const { missing, leftBehind, backups } = question;
  const shown = backups && { manifestIds: backups.map(({ manifestId }) => manifestId) };
  const isStopped = stage !== 'dealing' && stage !== 'moving';
  return (
    <Alert color="orange" icon={<Icon name="warning" />} title={t('reshare.question')} role="alert">
      <Stack gap="xs">
        {missing.length === 0 ? null : (
          <Text size="sm">
            {t('reshare.missing', { names: format.list(namesOf(missing)), count: missing.length })}{' '}
            {t('reshare.missingTry')}
          </Text>
        )}
        {leftBehind === 0 ? null : <Text size="sm">{t('reshare.leftBehind', { count: leftBehind })}</Text>}
        <LeftBehindBackups reshare={reshare} />
        <Text size="sm">{t(isStopped ? 'reshare.questionWait' : 'reshare.questionGoesOn')}</Text>
        <ErrorNotice error={consent.error} />
        {isAdmin ? (
          <ConfirmButton
            label={t('reshare.consent')}
            question={t('reshare.consentAsk')}
            yes={t('reshare.consent')}
            loading={consent.isPending}
            onYes={() => consent.mutate({ body: { reshareId, ...shown } })}
          />
        ) : null}
      </Stack>
    </Alert>
  );
}

interface Props {
  readonly reshare: ReshareView;
  /** Whether the operator may act on this reshare. */
  readonly isAdmin: boolean;
}

function AbortReshare({ reshare }: Pick<Props, 'reshare'>): React.JSX.Element {
  const { t } = useTranslation();
  const { reshareId, needed, isCalledOff } = reshare;
  const abort = useAction('callOffReshare', { refetch: ['reshares'] });
  if (isCalledOff) {
    return (
      <Alert color="yellow" icon={<Icon name="info" />} role="status">
        {t('reshare.calledOff', { needed })}
      </Alert>
    );
  }
  return (
    <>
      <ErrorNotice error={abort.error} />
      <ConfirmButton
        label={t('reshare.callOff')}
        question={t('reshare.callOffAsk', { needed })}
        yes={t('reshare.callOffYes')}
        loading={abort.isPending}
        onYes={() => abort.mutate({ body: { reshareId } })}
      />
    </>
  );
}

export function ResharePanel({ reshare, isAdmin }: Props): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const namesOf = useNames(reshare);
  const { successor, stage, reason, leaving, joining, proposedBy, dispute } = reshare;
  // Votes no longer decide a disputed reshare.
  const isDisputed = dispute !== null;
  const staying = guardiansBefore(reshare).filter((index) => !leaving.includes(index));
  const size = FederationSize.of(successor.guardians.length, successor.recoverThreshold, successor.approvalThreshold);
  const before = useFederation().data?.config ?? successor;
  const changed = (thresholdOf: (config: ConfigView) => number): string => {
    const [next = '', old] = [successor, before].map((config) =>
      t('config.of', { count: thresholdOf(config), guardians: config.guardians.length }),
    );
    return next === old ? next : t('reshare.insteadOf', { next, old });
  };
  const times = { time: format.time(reshare.proposedAt), deadline: format.time(reshare.deadline) };
  return (
    <>
      <ReshareDispute reshare={reshare} isAdmin={isAdmin} />
      {isDisputed ? null : <ReshareQuestion reshare={reshare} isAdmin={isAdmin} />}
      <ReshareMisconduct reshare={reshare} />
      {stage === 'proposed' ? null : <ReshareSteps reshare={reshare} />}
      <SectionCard
        title={t('reshare.by', { name: namesOf([proposedBy])[0] })}
        text={isDisputed ? undefined : t('reshare.byText', times)}
      >
        {reshare.switchesSuite ? <SwitchNotice /> : null}
        <WhoFacts joins={namesOf(joining)} leaves={namesOf(leaving)} stays={namesOf(staying)} />
        <Facts
          facts={[
            [t('reshare.reason'), t(`reshare.reasons.${reason}`)],
            [t('propose.recoverThreshold'), changed((config) => config.recoverThreshold)],
            [t('propose.approvalThreshold'), changed((config) => config.approvalThreshold)],
          ]}
        />
        <SizeFacts size={size} />
        {isAdmin && stage !== 'moving' && !isDisputed ? <AbortReshare reshare={reshare} /> : null}
      </SectionCard>
      {!isDisputed && (stage === 'proposed' || !reshare.isAgreed) ? (
        <ReshareAgreement reshare={reshare} isAdmin={isAdmin} />
      ) : null}
      {stage === 'proposed' ? <ReshareSteps reshare={reshare} /> : null}
    </>
  );
}
