/** The steps by which keys leave a guardian's address or a former home: export, import at the home, confirm, erase. */
import { Alert, Button, Checkbox, Text } from '@mantine/core';
import type { FederationView } from '@wardkeep/client/browser';
import { ConfirmByHold, CopyText, ErrorNotice, Icon, Page, SecretWords, SectionCard } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link, Navigate, useParams } from 'react-router';
import { forgetEnrolledIdentity } from '../backups/enrolment/enrolled-identity.js';
import { useOverview } from '../device/use-overview.js';
import { useTask } from '../device/use-task.js';
import { Problem } from '../shell/problem.js';
import { Waiting } from '../shell/waiting.js';
import { ExportStep } from './export-step.js';
import { homeLink, OWN_COPY_COMMAND } from './home-link.js';
import { findLastExport, forgetLastExport, keepLastExport, type LastExport } from './last-export.js';
import { useRefreshed } from './use-refreshed.js';

function ImportStep(props: { readonly federation: FederationView; readonly last: LastExport }): React.JSX.Element {
  const { t } = useTranslation('later');
  const { words } = props.last;
  const link = homeLink(props.federation, '/move?import');
  return (
    <SectionCard title={t('leave.inTitle')} text={t('leave.inText')}>
      {link === null ? (
        <>
          <Text>{t('leave.ownCopy')}</Text>
          <Text className="ward-mono">{OWN_COPY_COMMAND}</Text>
        </>
      ) : (
        <Button component="a" href={link} target="_blank" rel="noreferrer">
          {t('leave.open')}
        </Button>
      )}
      <SecretWords kind="other" words={words} label={t('leave.words')} />
      <CopyText text={words.join(' ')} label={t('leave.copyWords')} />
    </SectionCard>
  );
}

function EraseStep(props: { readonly isErasing: boolean; readonly onErase: () => void }): React.JSX.Element {
  const { t } = useTranslation('later');
  const [isConfirmed, setConfirmed] = useState(false);
  return (
    <SectionCard title={t('leave.eraseTitle')} text={t('leave.eraseText')}>
      <Checkbox
        size="md"
        label={t('leave.confirm')}
        checked={isConfirmed}
        onChange={(event) => setConfirmed(event.currentTarget.checked)}
      />
      <ConfirmByHold
        color="red"
        label={t('leave.erase')}
        disabled={!isConfirmed}
        loading={props.isErasing}
        onConfirm={props.onErase}
      />
    </SectionCard>
  );
}

function Erased({ federation }: { readonly federation: FederationView }): React.JSX.Element {
  const { t } = useTranslation('later');
  const link = homeLink(federation, '/');
  return (
    <Page title={t('leave.doneTitle')} text={t('leave.doneText')}>
      {link === null ? null : (
        <Button component="a" href={link} rel="noreferrer">
          {t('leave.open')}
        </Button>
      )}
    </Page>
  );
}

interface LeavePageProps {
  readonly mustLeave: (federation: FederationView) => boolean;
  /** Runs after the keys are erased, and before the page says so. */
  readonly onErased: (federationId: string) => Promise<void>;
}

function Leaving({ federationId, mustLeave, onErased }: LeavePageProps & { readonly federationId: string }) {
  const { t } = useTranslation('later');
  const overview = useOverview();
  const task = useTask();
  const [last, setLast] = useState(() => findLastExport(federationId));
  // Each export that erasing found incomplete. She starts again.
  const [outdated, setOutdated] = useState<readonly LastExport[]>([]);
  // Set before the erasure, because the overview loses the federation before the call returns.
  const [erasing, setErasing] = useState<FederationView | null>(null);
  const federation = overview.data?.federations.find((each) => each.federationId === federationId);
  useRefreshed(federation === undefined ? [] : [federation]);
  if (overview.data === undefined) return overview.error === null ? <Waiting /> : <Problem error={overview.error} />;
  if (federation === undefined && erasing !== null) {
    if (task.error !== null) return <Problem error={task.error} />;
    return task.isRunning ? <Waiting /> : <Erased federation={erasing} />;
  }
  if (federation === undefined || !mustLeave(federation)) return <Navigate replace to="/" />;
  const items = [...overview.data.backups, ...overview.data.enrolments];
  const erase = (exported: LastExport): void =>
    void task.run(async (client) => {
      setErasing(federation);
      if (!(await client.eraseExported(federation.federationId, exported.holdings))) {
        setOutdated([...outdated, exported]);
        return;
      }
      forgetLastExport(federationId);
      for (const item of items) if (item.federationId === federationId) forgetEnrolledIdentity(item.backupId);
      await onErased(federationId);
    });
  const record = (exported: LastExport): void => {
    keepLastExport(federationId, exported);
    setLast(exported);
  };
  const { name, home } = federation;
  const isOutdated = last !== null && outdated.includes(last);
  return (
    <Page title={t('leave.title')}>
      <Text style={{ overflowWrap: 'anywhere' }}>
        {home === undefined
          ? t('leave.taskNoHome', { name })
          : `${t('leave.task', { name, home: home.url })} ${t('leave.holder', { holder: home.holder })}`}
      </Text>
      {isOutdated ? (
        <Alert color="yellow" variant="light" role="alert" icon={<Icon name="warning" />}>
          {t('leave.changed')}
        </Alert>
      ) : null}
      <ExportStep key={outdated.length} federationId={federation.federationId} last={last} onExported={record} />
      {last === null || isOutdated ? null : (
        <>
          <ImportStep {...{ federation, last }} />
          <EraseStep isErasing={task.isRunning} onErase={() => erase(last)} />
        </>
      )}
      <ErrorNotice error={task.error} />
      <Button variant="default" leftSection={<Icon name="back" />} component={Link} to="/">
        {t('shell.back')}
      </Button>
    </Page>
  );
}

/** Moves one federation's keys, since each federation has a home of its own. */
export function LeavePage(props: LeavePageProps): React.JSX.Element {
  const { federationId = '' } = useParams();
  return <Leaving key={federationId} federationId={federationId} {...props} />;
}
