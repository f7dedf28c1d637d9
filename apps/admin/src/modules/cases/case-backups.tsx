import { Alert, Badge, Group, List, Stack, Text } from '@mantine/core';
import type { CaseBackup, CaseView } from '@wardkeep/operator';
import { Hint, Icon, SectionCard, useFormat, useNow } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Fact } from '../../shell/facts.js';
import { BlockedNotice } from './blocked-notice.js';
import { shortIdOf } from './by-name/short-ids.js';
import { hasReleaseDate, isGuessed, isInReach, isUnderWay, noBackupMessage } from './case-state.js';
import { EnrolmentDates } from './enrolment-dates.js';
import { DisputeNotice } from './overrides/dispute-notice.js';
import { OwnerChanges } from './owner-changes.js';
import { ScreenLink } from './screen-link.js';

interface Props {
  readonly caseView: CaseView;
  readonly backup: CaseBackup;
}

/** The unmet condition for releasing a backup to heirs, the release date, and the reasons for a doubled wait. */
function HeirsMissing({ caseView, backup }: Props): React.JSX.Element | null {
  const { t } = useTranslation();
  const format = useFormat();
  const { heirs, status, isSuperseded } = backup;
  if (heirs === null || status === 'released' || status === 'blocked' || isSuperseded || !isUnderWay(caseView))
    return null;
  const { missing, waitsUntil, doubledBy } = heirs;
  if (missing === 'CLAIM_VETOED' && backup.isDisputed === true) return null;
  const isWaiting = missing !== null && waitsUntil !== null && hasReleaseDate(caseView, backup);
  return (
    <Alert color={missing === null ? 'green' : 'gray'} icon={<Icon name={isWaiting ? 'clock' : 'info'} />}>
      <Text size="sm" fw={600}>
        {t(missing === null ? 'heirs.ready' : `heirs.missing.${missing}`)}
      </Text>
      {isWaiting ? <Text size="sm">{t('heirs.until', { time: format.time(waitsUntil) })}</Text> : null}
      {isWaiting && doubledBy.length > 0 ? (
        <>
          <Text size="sm">{t('heirs.doubled')}</Text>
          <List size="sm">
            {doubledBy.map((reason) => (
              <List.Item key={reason}>{t(`heirs.doubledBy.${reason}`)}</List.Item>
            ))}
          </List>
        </>
      ) : null}
    </Alert>
  );
}

export function Decisions({ caseView, backup }: Props): React.JSX.Element | null {
  const { t } = useTranslation();
  const format = useFormat();
  const unlocks = caseView.unlocks.filter((unlock) => unlock.manifestId === backup.manifestId);
  if (unlocks.length === 0) return null;
  return (
    <ul>
      {unlocks.map((unlock) => (
        <li key={unlock.id}>
          {t('backup.unlocked', { name: unlock.name, limit: unlock.limit, time: format.time(unlock.issuedAt) })}
        </li>
      ))}
    </ul>
  );
}

function BackupRow({ caseView, backup }: Props): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const { guesses, isDisputed = false } = backup;
  const why = backup.unclaimable ?? 'replaced';
  const now = useNow(60_000);
  return (
    <li className="admin-row">
      <Stack gap="sm">
        <Group justify="space-between" gap="xs">
          <Text fw={650}>
            {t('backup.version', { id: shortIdOf(caseView.backups, backup.backupId), version: backup.backupVersion })}
          </Text>
          <Group gap={6}>
            {backup.isSuperseded ? <Badge color="gray">{t(`backup.unclaimable.${why}`)}</Badge> : null}
            {backup.isOlder === true ? <Badge color="yellow">{t('backup.older')}</Badge> : null}
            <Badge color={backup.held ? 'green' : 'yellow'}>{t(backup.held ? 'backup.held' : 'backup.notHeld')}</Badge>
            {backup.status === 'released' ? <Badge color="green">{t('status.released')}</Badge> : null}
            {backup.status === 'expired' ? <Badge color="gray">{t('status.expired')}</Badge> : null}
            {backup.isVetoed ? <Badge color="red">{t(isDisputed ? 'status.disputed' : 'status.vetoed')}</Badge> : null}
            {guesses.left === 0 ? <Badge color="red">{t('backup.locked')}</Badge> : null}
          </Group>
        </Group>
        {isDisputed ? <DisputeNotice of="item" overriddenAt={backup.overriddenAt} /> : null}
        {backup.status === 'blocked' ? <BlockedNotice refusal={backup.refusal} /> : null}
        <HeirsMissing caseView={caseView} backup={backup} />
        {backup.waitRestartedAt === undefined || backup.isSuperseded ? null : (
          <Alert color="yellow" icon={<Icon name="clock" />}>
            {t('backup.waitRestarted', { time: format.time(backup.waitRestartedAt) })}
          </Alert>
        )}
        {!isInReach(backup) ? (
          <Text size="sm">{t(why === 'replaced' ? 'backup.supersededText' : 'backup.afterReleaseText')}</Text>
        ) : null}
        {backup.isSuperseded && why === 'replaced' && !isInReach(backup) ? null : <OwnerChanges backup={backup} />}
        <dl className="admin-facts">
          {isGuessed(backup) ? (
            <Fact
              label={t('backup.guesses')}
              value={t('backup.guessesOf', { spent: guesses.spent, limit: guesses.limit })}
            />
          ) : null}
          <Fact label={t('backup.approvals')} value={backup.approvalsNeeded} />
          <EnrolmentDates item={backup} />
          <Fact
            label={t('backup.committed')}
            value={backup.committedAt === null ? t('backup.notCommitted') : format.date(backup.committedAt)}
          />
          {backup.releasableAt === null || !hasReleaseDate(caseView, backup) ? null : (
            <Fact label={t('backup.releasable')} value={format.time(backup.collectableAt ?? backup.releasableAt)} />
          )}
        </dl>
        {backup.contact === null ? null : (
          <div>
            <Text fw={600}>
              {t('backup.contact')}: {backup.contact}
            </Text>
            <Hint>{t(backup.heirs === null ? 'backup.contactText' : 'heirs.contactText')}</Hint>
          </div>
        )}
        {backup.overriddenAt === null || isDisputed ? null : (
          <Alert color="yellow" icon={<Icon name="info" />}>
            {t(now < backup.overriddenAt ? 'backup.overridePending' : 'backup.overrideInForce', {
              time: format.time(backup.overriddenAt),
            })}
          </Alert>
        )}
        <Decisions caseView={caseView} backup={backup} />
        <Group gap="sm">
          <ScreenLink to={`unlock.${backup.manifestId}`} label={t('unlock.open')} />
          <ScreenLink to={`override.${backup.manifestId}`} label={t('override.open')} />
        </Group>
      </Stack>
    </li>
  );
}

/** The backups held under the claimed identity, with their guess counts, unlocks and overrides. */
export function CaseBackups(props: { readonly caseView: CaseView }): React.JSX.Element {
  const { t } = useTranslation();
  const { caseView } = props;
  return (
    <SectionCard title={t('backup.title')} text={t(caseView.holdsBackup ? 'backup.text' : noBackupMessage(caseView))}>
      <ul className="admin-list">
        {caseView.backups.map((backup) => (
          <BackupRow key={backup.manifestId} caseView={caseView} backup={backup} />
        ))}
      </ul>
    </SectionCard>
  );
}
