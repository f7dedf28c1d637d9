import { Button, Group, Text } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import type { BackupOverview } from '@wardkeep/client/browser';
import { type NameChange, nameChangesOf } from '@wardkeep/client/internal';
import { ErrorNotice, SectionCard, useNow } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { useTask } from '../device/use-task.js';
import { withOwnerName } from './enrolment/enrolled-identity.js';
import { RenewalLinks } from './renewal-links.js';
import { unrestoredQuery } from './unrestored-notice.js';
import { fullName } from '../shell/full-name.js';

function NameChangeCard({ identity, renewed, remaining }: NameChange<BackupOverview>): React.JSX.Element {
  const { t } = useTranslation('later');
  const task = useTask();
  const unrestored = useQuery(unrestoredQuery).data;
  const isDone = remaining.length === 0 && unrestored?.length === 0;
  const kits = new Set(renewed.filter(({ isWill }) => !isWill).map(({ federationId }) => federationId));
  return (
    <SectionCard
      title={t('newName.title', { name: fullName(identity) })}
      text={t('newName.progress', { done: renewed.length, total: renewed.length + remaining.length })}
    >
      {remaining.length === 0 ? null : (
        <>
          <Text fw={600}>{t('newName.remaining')}</Text>
          <RenewalLinks backups={remaining} action={t('newName.use')} />
        </>
      )}
      {renewed.length === 0 ? null : <Text>{t(isDone ? 'newName.papers' : 'newName.halfway')}</Text>}
      <ErrorNotice error={task.error} />
      <Group gap="sm">
        {[...kits].map((federationId) => (
          <Button key={federationId} variant="light" component={Link} to={`/kit/${federationId}`}>
            {t('newName.kit')}
          </Button>
        ))}
        {renewed.some(({ heirs }) => heirs !== null) ? (
          <Button variant="light" component={Link} to="/inheritance/letters">
            {t('newName.letters')}
          </Button>
        ) : null}
        <Button
          variant="default"
          loading={task.isRunning}
          onClick={() => void task.run((client, options) => client.endNameChange(identity, options))}
        >
          {t(isDone ? 'newName.done' : 'newName.stop')}
        </Button>
      </Group>
    </SectionCard>
  );
}

/** The changes of name in progress. One that spans federations belongs to that of its next item. */
export function nameChangesIn(
  backups: readonly BackupOverview[],
  federationId: string,
  now: number,
): readonly NameChange<BackupOverview>[] {
  const kept = backups.filter(({ endsAt }) => endsAt === null).map(withOwnerName);
  return nameChangesOf(kept, now).filter(
    ({ remaining, renewed }) => (remaining[0] ?? renewed[0])?.federationId === federationId,
  );
}

/** Leads through each change of name. */
export function NameChanges(props: {
  readonly backups: readonly BackupOverview[];
  readonly federationId: string;
}): React.JSX.Element[] {
  return nameChangesIn(props.backups, props.federationId, useNow(60_000)).map((change) => (
    <NameChangeCard key={JSON.stringify(change.identity)} {...change} />
  ));
}
