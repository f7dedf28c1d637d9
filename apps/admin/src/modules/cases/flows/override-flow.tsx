import { Alert, Text } from '@mantine/core';
import type { CaseView, KeyHistory } from '@wardkeep/operator';
import { isBeyondOverride, isReached, LIMITS } from '@wardkeep/protocol/internal';
import { ErrorNotice, useFormat } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { shortIdOf } from '../by-name/short-ids.js';
import { KeyStatus } from '../overrides/case-overrides.js';
import { type KeyScope, useDateQuestion, useKeyHistory } from '../overrides/date-question.js';
import { ActList, DateDoubts, DateEffects, HeirsPreview } from '../overrides/key-acts.js';
import { useSecondMeeting } from './second-meeting.js';
import { Signature, type Step, Steps, useSigning } from './steps.js';

interface Props {
  readonly caseView: CaseView;
  /** The chosen item comes first. */
  readonly scope: KeyScope;
}

const isAbout = (override: KeyScope, { ownerKey, backupIds: [chosen] }: KeyScope): boolean =>
  override.ownerKey === ownerKey && override.backupIds.some((id) => id === chosen);

function OverrideEffect({
  caseView,
  scope,
  history,
  since,
}: Props & { readonly history: KeyHistory | undefined; readonly since: number | null }): React.JSX.Element {
  const { t } = useTranslation();
  const seconds = caseView.heirs === null ? LIMITS.overrideSeconds : LIMITS.overrideForHeirsSeconds;
  const time = useFormat().duration(seconds * 1000);
  const beyond = [...caseView.backups, ...(caseView.wills ?? [])].filter(({ renamedAt }) =>
    isBeyondOverride({ renamedAt }, since ?? undefined),
  );
  const others = scope.backupIds.slice(1).filter((id) => beyond.every(({ backupId }) => backupId !== id));
  return (
    <>
      <Text>
        {t('override.text', { time })} {t('override.restricts')}
      </Text>
      {others.map((id) => (
        <Text key={id} fw={600}>
          {t('override.also', { id: shortIdOf(caseView.backups, id) })}
        </Text>
      ))}
      {history?.hasOtherNames === true ? <Alert color="yellow">{t('override.otherNames')}</Alert> : null}
    </>
  );
}

/** The step that dates the override, and its part of the request. */
function useOverrideDate({ caseView, scope }: Props, history: KeyHistory | undefined) {
  const { t } = useTranslation();
  const { overriddenKeys = [], otherOverrides = [], keyQuestions = [] } = caseView;
  const adoptable = otherOverrides.filter((each) => each.isAdoptable && isAbout(each, scope));
  // Only a recovery's date lets heirs go back before the death.
  const reported = keyQuestions
    .filter((each) => each.claimId !== null && isAbout(each, scope))
    // This case's own date is offered only for a second key, which has no signatures to offer.
    .filter(
      (each) => each.claimId !== caseView.claimId || overriddenKeys.every(({ ownerKey }) => ownerKey !== each.ownerKey),
    )
    .filter((each) => adoptable.every(({ claimId }) => claimId !== each.claimId))
    .filter(
      (each) => caseView.heirs === null || (each.since !== null && isReached(history?.earliestSince, each.since)),
    );
  const losses = caseView.backups.flatMap(({ lostKey }) => (lostKey?.ownerKey === scope.ownerKey ? lostKey.since : []));
  const { since, fields } = useDateQuestion({
    history,
    likelyDay: history?.diedOn ?? '',
    offers: [
      ...adoptable.map((each) => ({ name: t('override.ofRecovery'), since: each.since })),
      ...losses.map((each) => ({ name: t('override.ofLoss'), since: each })),
      ...reported.map((each) => ({
        name: t(each.claimId === caseView.claimId ? 'override.ofFirstKey' : 'override.ofOtherCase'),
        since: each.since,
      })),
      ...overriddenKeys.flatMap((each) => (each.ownerKey === scope.ownerKey ? each.signatures : [])),
    ],
  });
  if (history === undefined) return { since: null, body: {}, isAnswered: false, content: null };
  const { acts } = history;
  const content = (
    <>
      <Text>{t(caseView.heirs === null ? 'override.ask' : 'override.askHeirs')}</Text>
      {fields}
      {since === null ? (
        <ActList title={t('override.history')} acts={acts} />
      ) : (
        <>
          <HeirsPreview history={history} since={since} />
          <DateEffects acts={acts} since={since} />
        </>
      )}
    </>
  );
  const adopts = adoptable.find((each) => each.since === since)?.claimId;
  return { since, body: adopts === undefined ? { since } : { adopts }, isAnswered: since !== null, content };
}

function OverrideSteps(props: Props): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const { caseView, scope } = props;
  const { ownerKey, backupIds } = scope;
  const signing = useSigning('override', caseView, t('override.done'));
  const { history, error } = useKeyHistory(caseView.claimId, scope);
  const date = useOverrideDate(props, history);
  const overridden = caseView.overriddenKeys?.find((each) => isAbout(each, scope));
  const effect = <OverrideEffect {...props} history={history} since={date.since} />;
  const meeting = useSecondMeeting(caseView, backupIds, {
    title: t('override.open'),
    content: (
      <>
        {effect}
        {overridden === undefined ? null : <KeyStatus overridden={overridden} />}
      </>
    ),
  });
  const when: Step = {
    title: t('override.when'),
    parts: { since: date.isAnswered },
    content: (
      <>
        <ErrorNotice error={error} />
        {date.content}
      </>
    ),
  };
  const content = (
    <>
      {effect}
      {date.since === null ? null : <Text fw={600}>{t('override.dated', { time: format.time(date.since) })}</Text>}
      {(overridden?.standing ?? null) === null ? null : <Text>{t('override.moveText')}</Text>}
      <HeirsPreview history={history} since={date.since} />
      <DateDoubts acts={history?.acts ?? []} since={date.since} />
      <Signature
        signing={signing}
        label={t('override.submit')}
        body={{ backupId: backupIds[0], ownerKey, ...meeting.body, ...date.body }}
        isGrave
      />
    </>
  );
  return <Steps caseView={caseView} steps={[...meeting.steps, when, { title: t('steps.sign'), content }]} />;
}

/**
 * Overrides an owner key from a date, or signs another date for it. The flow stays with the key that it began with, even if
 * the owner's new key takes over meanwhile, or the signature leaves nothing to override.
 */
export function OverrideFlow({
  caseView,
  scope,
}: {
  readonly caseView: CaseView;
  readonly scope: KeyScope | null;
}): React.JSX.Element | null {
  const [first] = useState(scope);
  return first && <OverrideSteps caseView={caseView} scope={scope?.ownerKey === first.ownerKey ? scope : first} />;
}
