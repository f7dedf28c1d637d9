import { Button, Group } from '@mantine/core';
import type { DeviceOverview, EnrolmentOverview } from '@wardkeep/client/browser';
import { EmptyState, errorCode, Icon, Page, SectionCard } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { useOverview } from '../device/use-overview.js';
import FormerHomeTasks from '../leaving/former-home-tasks.js';
import { PushNotices } from '../offline-copy/push-notices.js';
import { Problem } from '../shell/problem.js';
import { Waiting } from '../shell/waiting.js';
import { EarlierVersion } from './enrolment/earlier-version.js';
import { FinishedEnrolments } from './enrolment/finished-enrolments.js';
import { Folded } from './enrolment/folded.js';
import { FederationBackups } from './federation-backups.js';
import { CallGuardians, KeysElsewhere, PasteWarning } from './keys-elsewhere.js';
import { PendingActs } from './notices/pending-acts.js';
import { type Notice, Ranked } from './notices/ranked.js';
import { useBackupNotices } from './notices/use-backup-notices.js';
import { VetoFromWarning } from './notices/veto-from-warning.js';
import { UnrestoredNotice } from './unrestored-notice.js';
import { useHealths } from './use-check-up.js';
import { OtherItemsNotice } from './missing-items-notices.js';
import { hindranceOf } from './enrolment/hindrance.js';

function UnfinishedCard({ enrolment }: { readonly enrolment: EnrolmentOverview }): React.JSX.Element {
  const { t } = useTranslation('later');
  const { backupId, backupVersion, label } = enrolment;
  const hindrance = hindranceOf(enrolment);
  const review = backupVersion === 1 ? 'enrolment.reviewAttempt' : 'enrolment.review';
  return (
    <SectionCard title={label} text={t(hindrance === undefined ? 'backups.cutOff' : `enrolment.${hindrance}`)}>
      <EarlierVersion enrolment={enrolment} />
      <Group>
        <Button component={Link} to={`/enrolments/${backupId}`}>
          {t(hindrance === undefined ? 'enrolment.resume' : review)}
        </Button>
      </Group>
    </SectionCard>
  );
}

function Backups({ overview }: { readonly overview: DeviceOverview }): React.JSX.Element {
  const { t } = useTranslation('later');
  const { backups, federations, enrolments } = overview;
  const takenOver = useHealths(federations).flatMap((each) => (each.takenOver === null ? [] : each.backupId));
  const canVeto = backups.some(({ backupId }) => !takenOver.includes(backupId));
  const withBackups = federations.filter(({ federationId }) =>
    backups.some((backup) => backup.federationId === federationId),
  );
  const notices: readonly Notice[] = [
    ...useBackupNotices(withBackups, overview),
    { kind: 'keysElsewhere', content: canVeto ? null : <KeysElsewhere /> },
    { kind: 'pending', content: <PendingActs /> },
    { kind: 'unrestored', content: <UnrestoredNotice /> },
    { kind: 'unrestored', id: 'others', content: <OtherItemsNotice /> },
    { kind: 'finished', content: <FinishedEnrolments overview={overview} /> },
    ...enrolments.map((enrolment): Notice => ({
      kind: 'unfinished',
      id: enrolment.backupId,
      content: <UnfinishedCard enrolment={enrolment} />,
    })),
  ];
  return (
    <Page title={t('backups.title')}>
      <Ranked notices={notices} />
      <FormerHomeTasks overview={overview} />
      {withBackups.map((federation) => (
        <FederationBackups key={federation.federationId} federation={federation} overview={overview} />
      ))}
      {backups.length === 0 && enrolments.length === 0 ? (
        <EmptyState icon="key" title={t('backups.emptyTitle')} text={t('backups.emptyText')}>
          <Button size="lg" component={Link} to="/protect">
            {t('start.protect')}
          </Button>
          <Button size="lg" variant="default" component={Link} to="/recover">
            {t('start.recover')}
          </Button>
        </EmptyState>
      ) : null}
      {backups.length === 0 ? (
        <CallGuardians joined={federations} />
      ) : (
        <Button variant="default" leftSection={<Icon name="plus" />} component={Link} to="/protect">
          {t('list.add')}
        </Button>
      )}
      <Button variant="default" leftSection={<Icon name="phone" />} component={Link} to="/move">
        {t('backups.move')}
      </Button>
      {canVeto ? (
        <Folded title={t('list.warnings')}>
          <PasteWarning />
          <PushNotices />
        </Folded>
      ) : null}
    </Page>
  );
}

export default function BackupsPage(): React.JSX.Element {
  // Preloads the `later` messages, or the page would flash when the guardians respond.
  useTranslation(['app', 'later']);
  const { data, error } = useOverview();
  // A split stops everything but a veto.
  if (errorCode(error) === 'FEDERATION_SPLIT')
    return (
      <Problem error={error}>
        <VetoFromWarning />
      </Problem>
    );
  if (data === undefined) return error === null ? <Waiting /> : <Problem error={error} />;
  return <Backups overview={data} />;
}
