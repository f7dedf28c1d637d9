import { Alert, Button, List, Stack, Text } from '@mantine/core';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import type { ClaimOverview, DeviceOverview, FederationView } from '@wardkeep/client/browser';
import { ErrorNotice, Icon, LeaveQuestion, Page, SectionCard, errorCode, isPendingError } from '@wardkeep/ui';
import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link, useNavigate } from 'react-router';
import { portalClient } from '../device/client.js';
import { StorageWarning } from '../shell/storage-warning.js';
import { OfferList } from './conditions-choice.js';
import { ChooseConditions, ConfirmConditions } from './confirm-conditions.js';
import { DoubtNotice, EarlierNotice } from './doubt-notice.js';
import { NextGuess } from './guess-form.js';
import type { Opened, OpenedBackup } from './open-backups.js';
import { isPartialReport, PartialReportError } from './partial-report.js';
import { RestoreList } from './restore-list.js';
import { SecretCard, useWipeOnUnmount } from './secret-card.js';
import { ShiftedSeedNotice } from './shifted-seed-notice.js';
import { titleOf } from './secret-display.js';
import { useAnswered } from './stored-answers.js';
import { UnavailableNotice } from './unavailable-notice.js';
import { UnmatchedNotice } from './unmatched-notice.js';
import { useFinishing } from './use-finishing.js';

const keysOf = ({ backupId, secrets }: OpenedBackup): string[] => secrets.map((_, at) => `${backupId}/${String(at)}`);

function BackupSecrets(props: {
  readonly backup: OpenedBackup;
  readonly isOneOfSeveral: boolean;
  readonly onTaken: (key: string) => void;
  readonly onKept: (key: string) => void;
}): React.JSX.Element {
  const { secrets } = props.backup;
  useWipeOnUnmount(secrets);
  const keys = keysOf(props.backup);
  return (
    <>
      <DoubtNotice doubt={props.backup.doubt} kind="recovery" />
      <EarlierNotice backups={[props.backup]} />
      <ShiftedSeedNotice secrets={secrets} />
      {secrets.map((secret, at) => (
        <SecretCard
          key={keys[at]}
          secret={secret}
          title={titleOf(secret, props.backup, props.isOneOfSeveral)}
          onTaken={() => props.onTaken(keys[at] ?? '')}
          onKept={() => props.onKept(keys[at] ?? '')}
        />
      ))}
      {props.backup.doubt === undefined ? null : <MoveSteps />}
    </>
  );
}

const MOVE_STEPS = ['restore', 'wallet', 'protect', 'close'] as const;

/** “My backups” leads through these steps, and keeps them as a task until the backup is closed. */
function MoveSteps(): React.JSX.Element {
  const { t } = useTranslation();
  return (
    <SectionCard title={t('doubt.next')}>
      <List type="ordered" spacing="xs">
        {MOVE_STEPS.map((step) => (
          <List.Item key={step}>{t(`doubt.steps.${step}`)}</List.Item>
        ))}
      </List>
    </SectionCard>
  );
}

/** Reports the take-over that got least far. */
function OwnershipNotice({ backups }: { readonly backups: readonly OpenedBackup[] }): React.JSX.Element | null {
  const { t } = useTranslation();
  const changes = backups.filter((each) => !each.wasRenewed && each.openedWith === null).map((each) => each.ownership);
  const [least] = ['unchanged', 'installed', 'rotated'].flatMap((each) =>
    changes.filter(({ status }) => status === each),
  );
  if (least?.conditions !== undefined)
    return (
      <div>
        <Alert color="yellow" variant="light" icon={<Icon name="warning" />} title={t('choice.version.title')}>
          {t('choice.version.next')}
        </Alert>
        <OfferList offered={least.conditions} />
      </div>
    );
  const isPending = least?.status === 'unchanged' && isPendingError(least.error);
  const status = isPending ? 'pending' : (least?.status ?? 'owned');
  const isSettled = status === 'rotated' || status === 'owned';
  if (isSettled && backups.some(({ openedWith }) => openedWith !== null)) return null;
  return (
    <Alert
      variant="light"
      color={isSettled ? 'ward' : 'yellow'}
      icon={<Icon name={isSettled ? 'check' : 'info'} />}
      title={t(`recovered.ownership.${status}.title`)}
    >
      {t(`recovered.ownership.${status}.text`)}
    </Alert>
  );
}

/**
 * The recovered secrets, hidden until requested, and a form for the backups that are left. Leaving the page asks for
 * confirmation and then wipes them.
 */
export function RecoveredPage(props: {
  readonly first: Opened;
  readonly claim: ClaimOverview;
  readonly federation: FederationView;
  readonly owned: DeviceOverview['backups'];
}): React.JSX.Element {
  const { t } = useTranslation();
  const { claim, federation, owned } = props;
  const { claimId } = claim;
  const [{ backups, report: reported, stoppedBy }, setOpened] = useState(props.first);
  const report = useAnswered(reported) ?? null;
  const [taken, setTaken] = useState<ReadonlySet<string>>(new Set());
  const [kept, setKept] = useState<ReadonlySet<string>>(new Set());
  const isKept = backups.flatMap(keysOf).every((key) => kept.has(key));
  const isSeen = backups.flatMap(keysOf).every((key) => taken.has(key) || kept.has(key));
  const queries = useQueryClient();
  // The cached status is from before the guess.
  useEffect(() => () => queries.removeQueries({ queryKey: ['claim', claimId] }), [queries, claimId]);
  const replace = (...renewed: readonly OpenedBackup[]): void =>
    setOpened((before) => ({
      ...before,
      backups: before.backups.map((each) => renewed.find(({ backupId }) => backupId === each.backupId) ?? each),
    }));
  // If it fails, the start page keeps offering the recovery.
  const { mutate: finish, error, isPending } = useFinishing(claimId, (renewed) => replace(...renewed));
  const [isDone, setDone] = useState(false);
  const isSaved = isKept || isDone;
  useEffect(() => {
    if (isSaved) finish(backups);
  }, [isSaved, backups, finish]);
  const waiting = backups.filter(({ lock, openedWith }) => lock === 'name' && openedWith !== null);
  const navigate = useNavigate();
  const isOver = isDone && waiting.length === 0;
  useEffect(() => {
    if (isOver) void navigate('/backups');
  }, [isOver, navigate]);
  const { mutate: refresh, error: refreshError } = useMutation({
    mutationFn: async () => {
      const latest = await portalClient().claimStatus(claimId);
      if (report !== null && isPartialReport(report, latest)) throw new PartialReportError(latest);
      return latest;
    },
    onSuccess: (latest) => setOpened((before) => ({ ...before, report: latest })),
    networkMode: 'always',
    gcTime: 0,
  });
  // The failed try may have used a guess.
  useEffect(() => {
    if (stoppedBy !== null) refresh();
  }, [stoppedBy, refresh]);
  const add = (more: Opened): void => {
    // Her word was about the secrets that she had seen.
    setDone(false);
    setOpened((before) => ({ ...more, backups: [...before.backups, ...more.backups] }));
  };
  const unrenewed = backups.filter((each) => each.openedWith !== null && (isSaved || !waiting.includes(each)));
  const unconfirmed = unrenewed.filter(
    ({ ownership, isConfirmed }) => !isConfirmed && ownership.conditions === undefined,
  );
  const unchosen = unrenewed.filter(({ ownership }) => ownership.conditions !== undefined);
  const ownsNone = backups.every(({ wasRenewed, ownership }) => !wasRenewed && ownership.status === 'unchanged');
  const isAllDoubted = backups.every(({ doubt }) => doubt !== undefined);
  // A doubted backup is never renewed, so only a failed take-over is news.
  const reportable = backups.filter(({ doubt, ownership }) => doubt === undefined || ownership.status === 'unchanged');
  return (
    <Page title={t(isAllDoubted ? 'doubt.pageTitle' : 'recovered.title')} text={t('recovered.text')}>
      {backups.map((backup) => (
        <BackupSecrets
          key={backup.backupId}
          backup={backup}
          isOneOfSeveral={backups.length > 1}
          onTaken={(key) => setTaken((before) => new Set(before).add(key))}
          onKept={(key) => setKept((before) => new Set(before).add(key))}
        />
      ))}
      {unchosen.map((backup) => (
        <ChooseConditions key={backup.backupId} claim={claim} backup={backup} onRenewed={replace} />
      ))}
      {unconfirmed.length === 0 ? null : <ConfirmConditions claim={claim} backups={unconfirmed} onRenewed={replace} />}
      {reportable.length === 0 ? null : <OwnershipNotice backups={reportable} />}
      {report === null ? <Text size="sm">{t('restoring.oldDevice')}</Text> : <RestoreList report={report} />}
      <UnavailableNotice backups={report?.progress?.unavailable} />
      {report?.hasUnmatched ? <UnmatchedNotice kind="recovery" /> : null}
      {errorCode(stoppedBy) === 'WRONG_MEMORABLE' ? (
        <Text size="sm">{t('restoring.otherText')}</Text>
      ) : (
        <ErrorNotice error={stoppedBy ?? refreshError}>
          {report === null ? <Button onClick={() => refresh()}>{t('shell.tryAgain')}</Button> : undefined}
        </ErrorNotice>
      )}
      {report === null ? null : (
        <NextGuess
          key={backups.length}
          {...{ claim, federation, owned, report }}
          except={backups.map(({ backupId }) => backupId)}
          onOpened={add}
          onCounted={refresh}
        />
      )}
      <ErrorNotice error={error} />
      <StorageWarning />
      <Stack gap="sm">
        {ownsNone || isAllDoubted ? null : (
          <Button size="lg" variant="default" component={Link} to={`/kit/${federation.federationId}`}>
            {t('recovered.kit')}
          </Button>
        )}
        {/* Her word counts only once every secret was shown, copied or downloaded. */}
        {isDone && unconfirmed.length + unchosen.length > 0 ? null : (
          <Button
            size="lg"
            variant={isAllDoubted || waiting.length > 0 ? 'filled' : 'default'}
            component={Link}
            to="/backups"
            data-sure={isSeen}
            loading={isPending && waiting.length > 0}
            onClick={(event) => {
              if (!isSeen) return;
              if (waiting.length === 0 || isSaved) finish(backups);
              if (waiting.length === 0) return;
              // The page stays until these are renewed, and a second press tries again.
              event.preventDefault();
              setDone(true);
            }}
          >
            {t('recovered.done')}
          </Button>
        )}
      </Stack>
      <LeaveQuestion what="secret" isNeeded={!isSaved} />
    </Page>
  );
}
