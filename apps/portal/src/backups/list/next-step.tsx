import { Button, Stack, Title } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { PushNotices } from '../../offline-copy/push-notices.js';
import { StorageWarning } from '../../shell/storage-warning.js';
import { CheckIns } from '../check-ins.js';
import { LinkedNotice } from '../linked-notice.js';
import { NameChanges } from '../name-changes.js';
import { PostQuantumOffer } from '../post-quantum.js';
import { RehearsalReminder } from '../rehearsal/rehearsal-link.js';
import { changesAmong, UnfinishedChanges } from '../unfinished-changes.js';
import { Warnings } from '../warnings.js';
import type { StepKind } from './choose-step.js';
import { MovedNotice } from './federation-notices.js';
import { isCurrent } from './item-state.js';
import type { Listed, NextStep } from './use-next-step.js';

/** One thing to do, and a button that leads through the others. */
export function NextStepSection(props: Listed & NextStep): React.JSX.Element | null {
  const { federation, overview, items, step, waiting, isDone, hold, showAnother } = props;
  const { t } = useTranslation('later');
  if (step === undefined && waiting === 0) return null;
  const item = items.find(({ backup }) => backup.backupId === step?.backupId);
  const warnings = item && <Warnings backup={item.backup} health={item.health} federation={federation} isStep />;
  const current = items.filter(isCurrent).map(({ backup }) => backup);
  const changes = changesAmong(overview, current, federation.federationId);
  const content: Record<StepKind, React.ReactNode> = {
    name: <NameChanges backups={overview.backups} federationId={federation.federationId} />,
    moved: <MovedNotice federation={federation} />,
    checkIn: <CheckIns backups={overview.backups} federation={federation} />,
    change: <UnfinishedChanges only={(change) => changes.some((each) => each.backupId === change.backupId)} />,
    kit: (
      <LinkedNotice
        text={t('kit.outdated')}
        action={t('kit.get')}
        to={`/kit/${federation.federationId}`}
        state={{ backupId: step?.backupId }}
      />
    ),
    mail: warnings,
    keyFile: <StorageWarning isStep />,
    warnings,
    rehearsal: item && <RehearsalReminder backup={item.backup} />,
    push: <PushNotices />,
    quantum: item && <PostQuantumOffer backup={item.backup} />,
  };
  return (
    <Stack gap="xs" data-step={step?.kind ?? 'none'}>
      {step === undefined ? null : (
        <Stack key={step.backupId} gap="xs" onClick={hold}>
          <Title order={2} size="h4" style={{ overflowWrap: 'anywhere' }}>
            {item === undefined || items.length === 1
              ? t('list.next')
              : t('list.nextFor', { label: item.backup.label })}
          </Title>
          {content[step.kind]}
        </Stack>
      )}
      {waiting === 0 ? null : (
        <Button
          variant={isDone ? 'filled' : 'subtle'}
          size="sm"
          style={{ alignSelf: 'flex-end' }}
          onClick={showAnother}
        >
          {isDone ? t('list.goOn') : t('list.another', { waiting })}
        </Button>
      )}
    </Stack>
  );
}
