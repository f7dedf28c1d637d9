import { Alert, Button, Stack, Text } from '@mantine/core';
import { isPassingCode, type ResumeOptions } from '@wardkeep/client/internal';
import type { BackupId } from '@wardkeep/protocol/internal';
import { ConfirmByHold, errorCode, ErrorNotice, Hint, Icon, Page, SectionCard, useFormat } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useLocation, useNavigate, useParams } from 'react-router';
import { GuardianProgress } from '../../device/guardian-progress.js';
import { useFreshOverview, useOverview } from '../../device/use-overview.js';
import { useTask } from '../../device/use-task.js';
import { afterEnrolment } from '../../kit/after-enrolment.js';
import { Absent } from '../../shell/absent.js';
import { Problem } from '../../shell/problem.js';
import { Waiting } from '../../shell/waiting.js';
import { EnrolmentError } from '../overridden-notice.js';
import { EarlierVersion } from './earlier-version.js';
import { settlePendingIdentity } from './enrolled-identity.js';
import { FinishWhenReachable, useCanGoWithoutSpare } from './unreachable-guardians.js';
import { fullName } from '../../shell/full-name.js';
import { Folded } from './folded.js';
import { NewSlip } from './new-slip.js';
import { hindranceOf } from './hindrance.js';

interface Arrival {
  /** The error from the attempt on the previous page. */
  readonly refusal?: { readonly code: string; readonly message: string };
}

/** An interrupted enrolment. The owner resumes it, with all guardians or the reachable ones, or drops it. */
export default function EnrolmentPage(): React.JSX.Element {
  const { t } = useTranslation(['app', 'later']);
  const format = useFormat();
  const navigate = useNavigate();
  const { backupId } = useParams();
  const overview = useOverview();
  const freshOverview = useFreshOverview();
  const task = useTask();
  const { refusal } = (useLocation().state ?? {}) as Arrival;
  // The stored enrolment disappears before navigation completes.
  const [isLeaving, setLeaving] = useState(false);
  const enrolment = overview.data?.enrolments.find((each) => each.backupId === backupId);
  const isNew = enrolment?.backupVersion === 1 && !enrolment.isCommitted;
  const canGoWithoutSpare = useCanGoWithoutSpare(enrolment?.federationId, isNew);
  if (overview.data === undefined) return overview.error === null ? <Waiting /> : <Problem error={overview.error} />;
  const federation = overview.data.federations.find((each) => each.federationId === enrolment?.federationId);
  if (enrolment === undefined || federation === undefined) {
    // These refusals end the enrolment.
    const code = errorCode(task.error);
    if (code === 'OWNER_KEY_OVERRIDDEN' || code === 'INVITE_USED_UP') return <Problem error={task.error} />;
    return task.isRunning || isLeaving ? <Waiting /> : <Absent to="/backups" />;
  }
  const { size } = federation;
  // Her next tap comes after she has read the error, which says that finishing cancels the deletion.
  const undoesDeletion = errorCode(task.error) === 'BACKUP_DELETED';
  const resume = (receipts?: ResumeOptions): void => {
    void task.run(async (client, options) => {
      const id = enrolment.backupId;
      const result = await client.resumeEnrolment(id, { ...receipts, undoesDeletion }, options);
      setLeaving(true);
      settlePendingIdentity(enrolment, 'finished');
      const { backups } = await freshOverview();
      const isInherited = backups.some((each) => each.backupId === id && each.heirs !== null);
      const path = isInherited ? `/inheritance/letters?backup=${id}` : `/kit/${federation.federationId}`;
      const { to, state } = afterEnrolment(path, result, backups);
      await navigate(to, { state });
    });
  };
  const drop = (id: BackupId): void => {
    void task.run(async (client) => {
      await client.dropEnrolment(id);
      settlePendingIdentity(enrolment, 'dropped');
      setLeaving(true);
      await navigate('/');
    });
  };
  const heirs = format.list((enrolment.beneficiaries ?? []).map(fullName));
  const heirsLine =
    heirs === '' ? null : (
      <Text fw={600}>{t(enrolment.isCommitted ? 'enrolment.heirsSigned' : 'enrolment.heirs', { names: heirs })}</Text>
    );
  const hindrance = hindranceOf(enrolment);
  const isRefused = errorCode(task.error) === 'ENROLMENT_OUTDATED';
  if (isRefused || (hindrance !== undefined && hindrance !== 'deleted')) {
    const mayBeSaved = hindrance === 'resharedSigned' && !isRefused;
    return (
      <Page title={t(hindrance === 'outdated' ? 'enrolment.outdatedTitle' : 'enrolment.title')} text={enrolment.label}>
        {hindrance === undefined || isRefused ? null : <Text>{t(`enrolment.${hindrance}`)}</Text>}
        <EarlierVersion enrolment={enrolment} />
        {mayBeSaved ? heirsLine : null}
        <ErrorNotice error={task.error} />
        <Button size="lg" loading={task.isRunning} onClick={() => (mayBeSaved ? resume() : drop(enrolment.backupId))}>
          {t(mayBeSaved ? 'enrolment.ask' : 'enrolment.drop')}
        </Button>
      </Page>
    );
  }
  // This page already explains that too few guardians were reached.
  const error = task.error ?? (refusal?.code === 'TOO_FEW_GUARDIANS' ? null : refusal);
  const isWaiting =
    enrolment.isWaiting === true && (error === null || error === undefined || isPassingCode(errorCode(error)));
  const isEnough = enrolment.isCommitted || enrolment.receipts.length >= size.minReceipts;
  const offersNoSpare = canGoWithoutSpare && !isEnough && enrolment.receipts.length >= size.approvalThreshold;
  const missing = size.guardians - enrolment.receipts.length;
  return (
    <Page
      title={t('enrolment.title')}
      text={t(isEnough && missing === 0 ? 'enrolment.textStored' : 'enrolment.text', { label: enrolment.label })}
    >
      {task.isRunning ? (
        <GuardianProgress progress={task.progress} federation={federation} />
      ) : (
        <Stack gap="lg">
          <EarlierVersion enrolment={enrolment} />
          <EnrolmentError error={errorCode(error) === 'CHANGE_NOT_CONFIRMED' ? null : error} />
          {errorCode(error) === 'INVITE_OTHER_NAME' ? (
            <Folded title={t('slip.have')}>
              <NewSlip federationIds={[federation.federationId]} onTaken={() => resume()} />
            </Folded>
          ) : null}
          <SectionCard title={t('enrolment.state', { count: enrolment.receipts.length, all: size.guardians })}>
            <ul className="portal-rows">
              {federation.guardians.map(({ index, name }) => {
                const has = enrolment.receipts.includes(index);
                return (
                  <li key={index}>
                    <span>{name}</span>
                    <span className="portal-mark" data-mark={has ? 'ok' : 'waiting'}>
                      <Icon name={has ? 'check' : 'clock'} size={18} />
                      {t(has ? 'enrolment.has' : 'enrolment.hasNot')}
                    </span>
                  </li>
                );
              })}
            </ul>
          </SectionCard>
          {heirsLine}
          {enrolment.obstacle === 'deleted' ? (
            <Alert color="yellow" variant="light" icon={<Icon name="warning" />}>
              {t('enrolment.deleted')}
            </Alert>
          ) : null}
          <Button size="lg" variant={offersNoSpare ? 'light' : 'filled'} onClick={() => resume()}>
            {t(undoesDeletion ? 'enrolment.undoDeletion' : offersNoSpare ? 'noSpare.retry' : 'enrolment.resume')}
          </Button>
          {isWaiting ? (
            <FinishWhenReachable federation={federation} onReachable={() => resume({ isUnattended: true })} />
          ) : null}
          {isEnough && missing > 0 ? (
            <Stack gap="xs">
              <Button size="lg" variant="light" onClick={() => resume({ minReceipts: 'fewest' })}>
                {t('enrolment.resumeWithout', { count: missing })}
              </Button>
              <Hint>{t('enrolment.resumeWithoutText')}</Hint>
            </Stack>
          ) : null}
          {offersNoSpare ? (
            <SectionCard title={t('noSpare.offer')} text={t('noSpare.risk')}>
              <Button size="lg" onClick={() => resume({ withoutSpare: true })}>
                {t('noSpare.agree')}
              </Button>
            </SectionCard>
          ) : null}
          {isEnough || offersNoSpare || (error !== null && error !== undefined) ? null : (
            <Alert color="yellow" variant="light" icon={<Icon name="clock" />}>
              {t(enrolment.backupVersion === 1 ? 'enrolment.tooFew' : 'enrolment.tooFewToRenew', {
                needed: size.minReceipts,
              })}
            </Alert>
          )}
          {enrolment.isCommitted ? null : (
            <details className="ward-details" open={undoesDeletion || enrolment.obstacle === 'deleted'}>
              <summary>{t('enrolment.drop')}</summary>
              <Stack gap="sm">
                <Text size="sm">{t('enrolment.dropText')}</Text>
                <ConfirmByHold color="red" label={t('enrolment.drop')} onConfirm={() => drop(enrolment.backupId)} />
              </Stack>
            </details>
          )}
        </Stack>
      )}
    </Page>
  );
}
