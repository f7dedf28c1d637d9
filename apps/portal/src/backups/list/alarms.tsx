import { Alert } from '@mantine/core';
import type { DeviceOverview, FederationView } from '@wardkeep/client/browser';
import { type CheckUpResult, liveClaims } from '@wardkeep/client/internal';
import { Icon } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { CheckIns } from '../check-ins.js';
import { ClaimAlarm } from '../claim-alarm.js';
import { isBlocked } from '../is-blocked.js';
import { OverriddenNotice } from '../overridden-notice.js';
import { useCheckUp } from '../use-check-up.js';

/** Whether a death was reported during this visit. It stays true, so that she sees the result of her check-in. */
export function useDeathReport(found: CheckUpResult | undefined): boolean {
  const [isReported, setReported] = useState(false);
  if (!isReported && found?.deaths.some(({ isAnswered }) => !isAnswered) === true) setReported(true);
  return isReported;
}

/** Claims with their veto, and whatever else cannot wait. Nothing here can be folded away or put off. */
export function Alarms(props: {
  readonly federation: FederationView;
  readonly overview: DeviceOverview;
}): React.JSX.Element {
  const { federation, overview } = props;
  const { t } = useTranslation('later');
  const found = useCheckUp(federation.federationId).checkUp.data;
  const isReportedDead = useDeathReport(found);
  const [hasVoidVeto, setVoidVeto] = useState(false);
  const isOverridden = found !== undefined && isBlocked(found, overview);
  return (
    <>
      {liveClaims(found?.claims ?? [], overview.claims, federation.size).map((claim) => (
        <ClaimAlarm
          key={claim.claimId}
          claim={claim}
          federation={federation}
          clockAheadMs={found?.clockCorrectedMs}
          onVeto={setVoidVeto}
        />
      ))}
      {isOverridden || hasVoidVeto ? <OverriddenNotice federation={federation} /> : null}
      {found?.otherReleases === undefined ? null : (
        <Alert color="red" variant="light" icon={<Icon name="warning" />} title={t('takenOver.title')}>
          {t('takenOver.otherItem')}
        </Alert>
      )}
      {isReportedDead ? <CheckIns backups={overview.backups} federation={federation} /> : null}
    </>
  );
}
