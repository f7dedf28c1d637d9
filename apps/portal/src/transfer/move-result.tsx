/** After the keys have arrived by camera: the move is done only once this device has checked up. */
import { Button, Group, Loader } from '@mantine/core';
import { useIsFetching, useQueryClient } from '@tanstack/react-query';
import { ErrorNotice, SectionCard } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { useChecked } from '../backups/use-check-up.js';
import { useOverview } from '../device/use-overview.js';
import { ReachGuardians } from '../links/reach-guardians.js';
import { useDetour } from './bring-key.js';
import { TakenOver } from './take-over.js';

const CHECK_UPS = { queryKey: ['check-up'] };

export function MoveResult(): React.JSX.Element {
  const { t } = useTranslation('later');
  const queries = useQueryClient();
  const { wayBack } = useDetour();
  const { data, error, isFetchedAfterMount } = useOverview();
  // An earlier overview is of the device before the import, which had nothing to check.
  const device = isFetchedAfterMount ? data : undefined;
  const keepers = device?.federations.filter((each) =>
    device.backups.some(({ federationId }) => federationId === each.federationId),
  );
  const checked = useChecked(keepers ?? [], { asks: true });
  const isAsking = useIsFetching(CHECK_UPS) > 0;
  const unheard = checked.filter(({ found }) => found?.isHeard !== true);
  // The check-up repeats, and a later one that fails does not undo the move.
  const [isDone, setDone] = useState(false);
  if (!isDone && keepers !== undefined && unheard.length === 0) setDone(true);
  if (isDone) return <TakenOver title={t('transfer.done')} text={t('transfer.doneText')} />;
  const failure = error ?? unheard.find((each) => each.error !== null)?.error ?? null;
  if (failure === null && unheard.every(({ found }) => found === undefined)) {
    return (
      <SectionCard title={t('transfer.checking')} text={t('transfer.checkingText')}>
        <Loader aria-hidden />
      </SectionCard>
    );
  }
  return (
    <SectionCard title={t('transfer.unfinished')} text={t('transfer.unfinishedText')}>
      <ErrorNotice error={failure} />
      {unheard.map(({ federation: { federationId } }) => (
        <ReachGuardians key={federationId} federationId={federationId} />
      ))}
      <Group>
        <Button loading={isAsking} onClick={() => void queries.refetchQueries(CHECK_UPS)}>
          {t('transfer.checkAgain')}
        </Button>
        <Button variant="default" component={Link} to="/" {...wayBack}>
          {t(wayBack ? 'shell.next' : 'shell.toStart')}
        </Button>
      </Group>
    </SectionCard>
  );
}
