import { useQuery, useQueryClient } from '@tanstack/react-query';
import type { DeviceOverview } from '@wardkeep/client/browser';
import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { portalClient } from '../../device/client.js';
import { kitNeedOf } from '../../kit/kit-need.js';
import { ActionLink } from '../../start/action-link.js';

const RETRY_MS = 60_000;

/**
 * Finishes the enrolments that waited for a guardian, and leads on to their kit or letters. One that fails stays listed
 * as unfinished, and its own page gives the reason.
 */
export function FinishedEnrolments({ overview }: { readonly overview: DeviceOverview }): React.JSX.Element | null {
  const { t } = useTranslation();
  const queries = useQueryClient();
  const { enrolments, backups } = overview;
  useQuery({
    queryKey: ['finish-enrolments'],
    queryFn: ({ signal }) => portalClient().finishEnrolments({ signal }),
    enabled: enrolments.some(({ isWaiting }) => isWaiting === true),
    gcTime: 0,
    refetchInterval: RETRY_MS,
  });
  const [pendingAtFirst] = useState(() => enrolments.filter(({ isWaiting }) => isWaiting === true));
  const finished = backups.filter(({ backupId, backupVersion }) =>
    pendingAtFirst.some((each) => each.backupId === backupId && each.backupVersion === backupVersion),
  );
  useEffect(() => {
    if (finished.length > 0) void queries.invalidateQueries({ queryKey: ['check-up'] });
  }, [finished.length, queries]);
  if (finished.length === 0) return null;
  return (
    <ul className="portal-doors" aria-live="polite">
      {/* One that needs a kit has a notice of its own. */}
      {finished
        .filter((backup) => kitNeedOf(backup) !== 'required')
        .map(({ backupId, federationId, label, heirs }) => (
          <ActionLink
            key={backupId}
            to={heirs === null ? `/kit/${federationId}` : `/inheritance/letters?backup=${backupId}`}
            icon="check"
            title={t('start.finished', { label })}
            text={t(heirs === null ? 'start.finishedKit' : 'start.finishedLetters')}
          />
        ))}
    </ul>
  );
}
