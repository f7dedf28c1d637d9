import { Alert, Checkbox, Radio, Stack, Text } from '@mantine/core';
import type { ClaimedBackupStatus, ClaimStatusReport } from '@wardkeep/client/internal';
import type { DeviceOverview, FederationView } from '@wardkeep/client/browser';
import { errorCode, Form, Icon, useFormat } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { GuardianProgress } from '../device/guardian-progress.js';
import { useTask } from '../device/use-task.js';
import { BackAndNext } from '../shell/back-and-next.js';
import { SecretInput } from '../shell/secret-input.js';
import {
  guessesLeft,
  hasVersions,
  preselectedBackup,
  backupsToOpen,
  hasOwnToOpen,
  openedBefore,
} from './claim-stage.js';
import { DoubtNotice } from './doubt-notice.js';
import { GuessRefused } from './guess-refused.js';
import { KeptConditions } from './kept-conditions.js';
import { hasRenewed, isShownBeforehand, type Opened, openWithText, restoredAmong } from './open-backups.js';
import { type SavedAt, savedAtIn } from './saved-at.js';
import { useTries } from './use-tries.js';

const needsWords = ({ unlock }: ClaimedBackupStatus): boolean => unlock !== 'name';

interface BackupChoiceProps {
  readonly backups: readonly ClaimedBackupStatus[];
  readonly owned: DeviceOverview['backups'];
  readonly items: NonNullable<ClaimStatusReport['items']>;
  readonly savedAt: SavedAt;
  /** Null if the user has to choose. */
  readonly chosen: string | null;
  readonly onChoose: (manifestId: string) => void;
}

/** Asks which backup to open, by date. Restored older versions also show the device that made them. */
function BackupChoice({ backups, owned, items, savedAt, chosen, onChoose }: BackupChoiceProps): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const isOfVersions = backups.some((backup) => hasVersions(backup, backups));
  const hint = backups.some(needsWords) ? 'guess.chooseHint' : 'guess.byName.chooseHint';
  const noteOn = ({ backupId, deletedAt, isVoid, isDeletionVoid, doubt }: ClaimedBackupStatus): string | null => {
    if (isVoid === true) return t('choice.void');
    if (deletedAt !== undefined)
      return t(isDeletionVoid ? 'guess.voidDeletedOn' : 'guess.deletedOn', { when: format.time(deletedAt) });
    if (doubt !== undefined) return t('doubt.title');
    const held = owned.find((each) => each.backupId === backupId);
    if (held !== undefined) return t('guess.held', { label: held.label });
    return items.some((item) => item.backupId === backupId && item.isOfOtherKey) ? t('guess.otherKey') : null;
  };
  return (
    <Radio.Group
      size="md"
      label={t('guess.choose')}
      description={backups.length > 1 && t(isOfVersions ? 'guess.versionsHint' : hint)}
      value={chosen}
      onChange={onChoose}
    >
      <Stack gap="md" mt="sm">
        {backups.map((backup) => {
          const { manifestId, device } = backup;
          const when = savedAt(backup);
          return (
            <Radio
              key={manifestId}
              size="md"
              value={manifestId}
              description={noteOn(backup)}
              label={
                hasVersions(backup, backups) ? t('guess.versionOf', { when, device }) : t('guess.backupOf', { when })
              }
            />
          );
        })}
      </Stack>
    </Radio.Group>
  );
}

const hasOlderVersion = (backup: ClaimedBackupStatus | undefined, backups: readonly ClaimedBackupStatus[]): boolean =>
  backups.some(({ backupId, backupVersion }) => backupId === backup?.backupId && backupVersion < backup.backupVersion);

interface GuessFormProps {
  readonly claim: DeviceOverview['claims'][number];
  readonly owned: DeviceOverview['backups'];
  readonly federation: FederationView;
  readonly report: ClaimStatusReport;
  /** Ids of the backups that the page shows already. */
  readonly except?: readonly string[];
  readonly onOpened: (opened: Opened) => void;
  /** Called after a failed attempt, which may have used up a guess. */
  readonly onCounted: () => void;
}

/** Opens a backup. If it has memorable information, asks for that and shows the remaining guesses. */
export function GuessForm(props: GuessFormProps): React.JSX.Element {
  const { t } = useTranslation();
  const task = useTask();
  const format = useFormat();
  const savedAt = savedAtIn(props.report, format.time);
  const { claim, federation, report, except = [], onOpened, onCounted } = props;
  const owned = restoredAmong(props.owned, report);
  const backups = backupsToOpen(report, except);
  const [chosen, setChosen] = useState<string | null>(null);
  const [memorable, setMemorable] = useState('');
  const tries = useTries();
  const [renews, setRenews] = useState(true);
  const [isOwnVersion, setOwnVersion] = useState(false);
  const opened = openedBefore(backups, claim, owned);
  // It may be a thief's version, so the choice stays open.
  const before = hasOlderVersion(opened, backups) ? undefined : opened;
  const { items = [] } = report;
  const offered = items.filter((item) => backups.some(({ backupId }) => backupId === item.backupId));
  const likely = preselectedBackup(backups, items, before);
  const backup = backups.find(({ manifestId }) => manifestId === chosen) ?? likely;
  const isRenewed = hasRenewed(owned, backup?.backupId);
  if (task.isRunning || backups.length === 0) {
    return <GuardianProgress progress={task.progress} federation={federation} />;
  }
  const asksWords = backup === undefined ? backups.every(needsWords) : needsWords(backup);
  const left = backup === undefined || !asksWords ? null : guessesLeft(backup, task.error);
  const maker = items.find(({ backupId }) => backupId === backup?.backupId)?.madeBy;
  const atStake = offered.filter(
    (item) => item.madeBy === maker && isShownBeforehand(item) && !hasRenewed(owned, item.backupId),
  );
  const choose = (manifestId: string): void => {
    // The last error does not apply to another backup.
    task.reset();
    setChosen(manifestId);
    setOwnVersion(false);
  };
  const guess = (): void => {
    if (backup === undefined) return;
    void task.run(async (client, options) => {
      try {
        const words = asksWords ? { memorable } : {};
        const wordless = backups.filter((each) => !needsWords(each)).map(({ backupId }) => backupId);
        const typed = { claim, owned, shown: atStake, except, wordless, backup, words, renews, isOwnVersion };
        onOpened(await openWithText(client, typed, options));
      } catch (error) {
        // The input stays in the field, so that the user can correct it.
        if (errorCode(error) === 'WRONG_MEMORABLE') tries.noteWrong(backup.manifestId, memorable);
        onCounted();
        throw error;
      }
    });
  };
  return (
    <Form onSubmit={guess}>
      <Stack gap="lg">
        {backups.length < 2 && likely !== undefined ? null : (
          <BackupChoice
            backups={backups}
            owned={owned}
            items={items}
            savedAt={savedAt}
            chosen={backup?.manifestId ?? null}
            onChoose={choose}
          />
        )}
        <DoubtNotice doubt={backup?.doubt} kind="recovery" />
        {backup?.claimAgainAt === undefined ? null : (
          <Alert color="yellow" variant="light" icon={<Icon name="warning" />}>
            {t('guess.loosened', { when: format.time(backup.claimAgainAt) })}
          </Alert>
        )}
        {backup?.isOlder === true ? (
          <Alert color="yellow" variant="light" icon={<Icon name="warning" />}>
            {t(asksWords ? 'guess.older' : 'guess.byName.older')}
          </Alert>
        ) : null}
        {backup?.deletedAt === undefined ? null : (
          <Alert color="yellow" variant="light" icon={<Icon name="warning" />}>
            {t('guess.deleted')}
          </Alert>
        )}
        {hasOlderVersion(backup, report.backups) ? (
          <Checkbox
            size="md"
            label={t('guess.own')}
            description={t('guess.ownHint')}
            checked={isOwnVersion}
            onChange={(event) => setOwnVersion(event.currentTarget.checked)}
          />
        ) : null}
        <GuessRefused
          error={task.error}
          left={left}
          hasOthers={backups.some((each) => each.backupId !== backup?.backupId)}
        />
        {left === 0 ? null : (
          <>
            {asksWords ? (
              <SecretInput
                label={t('guess.label')}
                description={t('guess.hint')}
                value={memorable}
                onChange={(event) => setMemorable(event.currentTarget.value)}
              />
            ) : null}
            {left === null ? null : (
              <Text fw={600} role="status">
                {t('guess.left', { count: left })}
              </Text>
            )}
            {isRenewed || backup?.doubt !== undefined ? null : (
              <details className="ward-details">
                <summary>{t('guess.options')}</summary>
                <Checkbox
                  size="md"
                  label={t('guess.renew')}
                  description={t(asksWords ? 'guess.renewHint' : 'guess.byName.renewHint')}
                  checked={renews}
                  onChange={(event) => setRenews(event.currentTarget.checked)}
                />
              </details>
            )}
            {renews ? <KeptConditions items={atStake} savedAt={savedAt} /> : null}
            <BackAndNext
              next={t('guess.go')}
              disabled={
                backup === undefined ||
                (asksWords && (memorable.trim() === '' || tries.isWrong(backup.manifestId, memorable)))
              }
            />
          </>
        )}
      </Stack>
    </Form>
  );
}

/** The form for the backups that are left. It is folded if they are all deleted or may be a stranger's. */
export function NextGuess(props: GuessFormProps): React.JSX.Element | null {
  const { t } = useTranslation();
  if (backupsToOpen(props.report, props.except).length === 0) return null;
  return (
    <details className="ward-details" open={hasOwnToOpen(props.report, props.except)}>
      <summary>{t('restoring.next')}</summary>
      <GuessForm {...props} />
    </details>
  );
}
