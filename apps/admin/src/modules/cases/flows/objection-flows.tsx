import { Button, Text } from '@mantine/core';
import { type CaseView, knownWaitEnd } from '@wardkeep/operator';
import { ErrorNotice, useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { ScreenLink } from '../screen-link.js';
import { Signature, Steps, useSigning } from './steps.js';

interface Props {
  readonly caseView: CaseView;
}

const isPausedAlready = ({ objections }: CaseView): boolean => objections.some(({ kind }) => kind !== 'rejection');

/** Pauses a claim for someone who calls. It needs no proof, because a false pause costs the claimant only a week. */
export function PauseFlow({ caseView }: Props): React.JSX.Element {
  const { t } = useTranslation();
  const { sign, error, isPending } = useSigning('pause', caseView, t('objection.paused'));
  const content = (
    <>
      <Text>{t(isPausedAlready(caseView) ? 'objection.pauseAgain' : 'objection.pauseText')}</Text>
      <ErrorNotice error={error} />
      <Button size="lg" loading={isPending} onClick={() => sign(undefined)}>
        {t('objection.pauseNow')}
      </Button>
    </>
  );
  return <Steps caseView={caseView} steps={[{ title: t('objection.pause'), content }]} />;
}

/** Shows who has paused or rejected the claim, and leads to a rejection or a dismissal. */
export function ObjectionFlow({ caseView }: Props): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const isPause = caseView.progress.tasks.some(({ kind }) => kind === 'objection');
  const signing = useSigning('dismissObjections', caseView, t(isPause ? 'objection.dismissed' : 'rejection.dismissed'));
  const open = caseView.objections.filter(({ isDismissed }) => !isDismissed);
  const { stage } = caseView.progress;
  const waitEndsAt = knownWaitEnd(caseView);
  const contacts = [...new Set(caseView.backups.flatMap(({ contact }) => contact ?? []))].filter((each) => each !== '');
  const content = (
    <>
      {open.map(({ id, kind, name, knownAt }) => (
        <Text key={id} size="sm">
          {t(`objection.by.${kind}`, { name, time: format.time(knownAt) })}
        </Text>
      ))}
      {contacts.length === 0 ? null : <Text size="sm">{t('objection.contact', { contact: contacts.join('; ') })}</Text>}
      <Text fw={600}>
        {stage === 'ready' ? `${t('objection.ready')} ` : null}
        {stage === 'blocked' ? `${t('case.meaning.blocked')} ` : null}
        {stage === 'ready' || waitEndsAt === null ? null : `${t('case.until', { time: format.time(waitEndsAt) })} `}
        {t('objection.needed', { rejections: caseView.rejections, needed: caseView.rejectionsToClose })}
      </Text>
      <ScreenLink to="reject" label={t(caseView.ownDecision === null ? 'vote.reject' : 'vote.takeBack')} />
      {isPausedAlready(caseView) ? null : <ScreenLink to="pause" label={t('objection.pause')} />}
      <Signature
        signing={signing}
        label={t(isPause ? 'objection.dismiss' : 'rejection.dismiss')}
        body={{ ids: open.map(({ id }) => id) }}
      />
    </>
  );
  return <Steps caseView={caseView} steps={[{ title: t(isPause ? 'objection.title' : 'rejection.title'), content }]} />;
}
