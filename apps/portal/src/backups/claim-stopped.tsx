import { Alert, Stack, Text } from '@mantine/core';
import type { DeviceOverview, FederationView } from '@wardkeep/client/browser';
import { type LiveClaim, vetoedClaims } from '@wardkeep/client/internal';
import { Icon } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { GuardianContacts } from './enrolment/federation-check.js';
import type { Checked } from './notices/findings.js';

interface ClaimStoppedProps extends Pick<LiveClaim, 'kind' | 'hasOtherItem'> {
  readonly federation: FederationView;
}

/** Confirms a veto. */
export function ClaimStopped({ kind, hasOtherItem, federation }: ClaimStoppedProps): React.JSX.Element {
  const { t } = useTranslation('later');
  return (
    <Alert color="ward" role="status" icon={<Icon name="check" />} title={t('alarm.stoppedTitle')}>
      <Stack gap="sm">
        {t(kind === 'inheritance' ? 'family.alarm.stoppedText' : 'alarm.stoppedText')}
        <Text size="sm">{t(hasOtherItem ? 'alarm.otherItemScope' : 'alarm.scope')}</Text>
        <GuardianContacts federation={federation} />
      </Stack>
    </Alert>
  );
}

interface DeliveredVetoesProps {
  readonly checked: Checked;
  readonly pending: DeviceOverview['pendingVetoes'];
}

/** Confirms the vetoes that were pending on this page. The check-up that delivers one also takes its alarm away. */
export function DeliveredVetoes({ checked, pending }: DeliveredVetoesProps): React.JSX.Element[] {
  const { federation, found } = checked;
  const [awaited, setAwaited] = useState<readonly string[]>([]);
  const added = pending.map(({ claimId }) => claimId).filter((claimId) => !awaited.includes(claimId));
  if (added.length > 0) setAwaited([...awaited, ...added]);
  return vetoedClaims(found?.claims ?? [], federation.size)
    .filter(({ claimId }) => awaited.includes(claimId))
    .map(({ claimId, kind }) => <ClaimStopped key={claimId} {...{ kind, federation }} hasOtherItem={false} />);
}
