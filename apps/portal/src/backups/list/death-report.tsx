import type { BackupOverview, FederationView } from '@wardkeep/client/browser';
import type { CheckUpResult } from '@wardkeep/client/internal';
import { useState } from 'react';
import { CheckIns } from '../check-ins.js';

/** Whether a death was reported during this visit. It stays true, so that she sees the result of her check-in. */
export function useDeathReport(found: CheckUpResult | undefined): boolean {
  const [isReported, setReported] = useState(false);
  if (!isReported && found?.deaths.some(({ isAnswered }) => !isAnswered) === true) setReported(true);
  return isReported;
}

/** A report of the owner's death, with the check-in that answers it. */
export function DeathReport({
  found,
  ...props
}: {
  readonly found: CheckUpResult | undefined;
  readonly federation: FederationView;
  readonly backups: readonly BackupOverview[];
}): React.JSX.Element | null {
  return useDeathReport(found) ? <CheckIns {...props} /> : null;
}
