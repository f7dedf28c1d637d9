import { Alert } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { mayHoldShiftedSeed } from '@wardkeep/client/internal';
import type { BackupSecret } from '@wardkeep/protocol/internal';
import { Icon } from '@wardkeep/ui';
import { useId } from 'react';
import { useTranslation } from 'react-i18next';

/** Says how to repair a seed that was stored with its label. Without signal it cannot check other languages, and advises anyway. */
export function ShiftedSeedNotice({
  secrets,
}: {
  readonly secrets: readonly BackupSecret[];
}): React.JSX.Element | null {
  const { t } = useTranslation();
  const { data: mayBeShifted = false, isError } = useQuery({
    queryKey: ['shifted-seed', useId()],
    queryFn: () => mayHoldShiftedSeed(secrets),
    networkMode: 'always',
    staleTime: Infinity,
    gcTime: 0,
  });
  if (!mayBeShifted && !isError) return null;
  return (
    <Alert color="yellow" variant="light" role="note" icon={<Icon name="warning" />}>
      {t('recovered.kinds.shifted')}
    </Alert>
  );
}
