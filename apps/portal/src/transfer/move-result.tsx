/** After an import: the move is done only once the guardians of the imported keys have answered this device. */
import { Button, Group, Loader, Text } from '@mantine/core';
import { useIsFetching, useQueries, useQueryClient } from '@tanstack/react-query';
import type { ImportPreview } from '@wardkeep/client/browser';
import { ErrorNotice, SectionCard } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { useChecked } from '../backups/use-check-up.js';
import { portalClient } from '../device/client.js';
import { ReachGuardians } from '../links/reach-guardians.js';
import { StorageWarning } from '../shell/storage-warning.js';
import { useDetour } from './bring-key.js';

const CHECK_UPS = { queryKey: ['check-up'] };

/** Claims and unfinished backups have no check-up, so their guardians need only respond. */
function useAnswers({ federations }: ImportPreview) {
  const keepers = federations.filter(({ items }) => items.some(({ isUnfinished }) => !isUnfinished));
  const others = federations.filter((each) => !keepers.includes(each) && each.items.length + each.claims.length > 0);
  const checked = useChecked(
    keepers.map(({ federation }) => federation),
    { asks: true },
  );
  const reached = useQueries({
    queries: others.map(({ federation: { federationId } }) => ({
      queryKey: [...CHECK_UPS.queryKey, 'reached', federationId],
      queryFn: ({ signal }: { signal: AbortSignal }) => portalClient().refreshFederation(federationId, { signal }),
      gcTime: 0,
    })),
  });
  const kept = keepers.flatMap(({ items }) => items.filter(({ isDeleted }) => !isDeleted).map((item) => item.backupId));
  return {
    isHeard: checked.every(({ found }) => found?.isHeard === true) && reached.every(({ isSuccess }) => isSuccess),
    isUnheard: checked.some(({ found }) => found?.isHeard === false),
    silent: [
      ...checked.filter(({ found }) => found?.isHeard !== true),
      ...others.filter((_, at) => reached[at]?.isSuccess !== true),
    ],
    error: [...checked, ...reached].find(({ error }) => error !== null)?.error ?? null,
    unconfirmed: checked
      .flatMap(({ found }) => found?.backups ?? [])
      .filter(({ backupId, isRecoverable }) => !isRecoverable && kept.some((id) => id === backupId)),
  };
}

export function MoveResult({ imported }: { readonly imported: ImportPreview }): React.JSX.Element {
  const { t } = useTranslation('later');
  const queries = useQueryClient();
  const { wayBack } = useDetour();
  const { isHeard, isUnheard, silent, error, unconfirmed } = useAnswers(imported);
  const isAsking = useIsFetching(CHECK_UPS) > 0;
  // The check-up repeats, and a later one that fails does not undo the move.
  const [isDone, setDone] = useState(false);
  if (!isDone && isHeard && unconfirmed.length === 0) setDone(true);
  const leave = (
    // The start page leads owners to their backups and claimants to their claims.
    <Button variant={isDone ? 'filled' : 'default'} component={Link} to="/" {...wayBack}>
      {t(wayBack ? 'shell.next' : 'shell.toStart')}
    </Button>
  );
  const isChecking = error === null && !isHeard && !isUnheard;
  const stage = isDone ? 'done' : isChecking ? 'checking' : 'unfinished';
  const reason = isHeard ? 'transfer.unconfirmedText' : 'transfer.unfinishedText';
  const texts = {
    done: t(wayBack ? 'move.bring.done' : 'transfer.doneText'),
    checking: t('transfer.checkingText'),
    unfinished: t(reason, { count: unconfirmed.length }),
  };
  return (
    <>
      <Text role="status">{t('move.inDone')}</Text>
      <SectionCard title={t(`transfer.${stage}`)} text={texts[stage]}>
        {stage === 'checking' ? <Loader aria-hidden /> : null}
        {stage === 'done' ? <Group>{leave}</Group> : null}
        {stage === 'unfinished' ? (
          <>
            <ErrorNotice error={error} />
            {silent.map(({ federation: { federationId } }) => (
              <ReachGuardians key={federationId} federationId={federationId} />
            ))}
            <Group>
              <Button loading={isAsking} onClick={() => void queries.refetchQueries(CHECK_UPS)}>
                {t('transfer.checkAgain')}
              </Button>
              {leave}
            </Group>
          </>
        ) : null}
      </SectionCard>
      <StorageWarning />
    </>
  );
}
