import { Stack } from '@mantine/core';
import type { DeviceOverview, FederationView } from '@wardkeep/client/browser';
import { Hint } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { FinishedEnrolments } from '../backups/enrolment/finished-enrolments.js';
import { NoSenderNotice } from '../backups/no-sender-notice.js';
import { type Finding, findingsOf, wordingOf } from '../backups/notices/findings.js';
import { type Notice, Ranked } from '../backups/notices/ranked.js';
import { useChecked, useCheckUp } from '../backups/use-check-up.js';
import { useIsCrowded } from '../device/crowded-queries.js';
import { AlertLink } from './alert-link.js';

/** The start page lists these among its tasks. */
const AS_TASKS: readonly Finding['kind'][] = ['doubted', 'needsKit'];

interface FederationProps {
  readonly federation: FederationView;
}

function MovedLink({ federation }: FederationProps): React.JSX.Element | null {
  return federation.moved === undefined ? null : <AlertLink kind="moved" federation={federation} />;
}

/** For a federation without findings. */
function CheckHint({ federation: { federationId, name, moved } }: FederationProps): React.JSX.Element | null {
  const { t } = useTranslation();
  const { checkUp } = useCheckUp(federationId);
  const checking = useIsCrowded() ? 'progress.crowded' : 'start.checking';
  return moved === undefined ? <Hint>{t(checkUp.isPending ? checking : 'start.checked', { name })}</Hint> : null;
}

/** Checks this device's backups with their guardians, and warns of claims and other findings. */
export default function DeviceAlerts({ overview }: { readonly overview: DeviceOverview }): React.JSX.Element {
  const { backups } = overview;
  const federations = overview.federations.filter(({ federationId }) =>
    backups.some((backup) => backup.federationId === federationId),
  );
  const results = useChecked(federations, { asks: true }).map((checked) => ({
    federation: checked.federation,
    findings: findingsOf(checked, overview),
  }));
  const notices: readonly Notice[] = [
    ...results.flatMap(({ federation, findings }): Notice[] => {
      const id = federation.federationId;
      return [
        ...findings
          .filter(({ kind }) => !AS_TASKS.includes(kind))
          .map((finding) => ({
            kind: finding.kind,
            id,
            content: <AlertLink kind={wordingOf(finding)} federation={federation} />,
          })),
        { kind: 'moved', id, content: <MovedLink federation={federation} /> },
        { kind: 'noSender', id, content: <NoSenderNotice federationId={id} backups={backups} /> },
      ];
    }),
    { kind: 'finished', content: <FinishedEnrolments overview={overview} /> },
  ];
  return (
    <Stack gap="sm" aria-live="polite">
      <Ranked notices={notices} />
      {results.map(({ federation, findings }) =>
        findings.length === 0 ? <CheckHint key={federation.federationId} federation={federation} /> : null,
      )}
    </Stack>
  );
}
