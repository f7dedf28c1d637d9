import { Alert, Stack, Text } from '@mantine/core';
import type { FederationView } from '@wardkeep/client/browser';
import type { StoppedClaim } from '@wardkeep/client/internal';
import { Icon } from '@wardkeep/ui';
import { useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { GuardianContacts } from './enrolment/federation-check.js';

interface ClaimStoppedProps {
  readonly claim: StoppedClaim;
  readonly federation: FederationView;
  /** Set if she has just stopped it on this page. Her button was at the foot of a long alarm, which is gone now. */
  readonly isAwaited: boolean;
}

/** Confirms a veto. */
export function ClaimStopped({ claim, federation, isAwaited }: ClaimStoppedProps): React.JSX.Element {
  const { t } = useTranslation('later');
  const notice = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (!isAwaited) return;
    notice.current?.focus({ preventScroll: true });
    notice.current?.scrollIntoView({ block: 'center' });
  }, [isAwaited]);
  return (
    <Alert
      color="ward"
      role="status"
      icon={<Icon name="check" />}
      title={
        <div ref={notice} tabIndex={-1} style={{ outline: 'none' }}>
          {t('alarm.stoppedTitle')}
        </div>
      }
    >
      <Stack gap="sm">
        {t(claim.kind === 'inheritance' ? 'family.alarm.stoppedText' : 'alarm.stoppedText')}
        <Text size="sm">{t('alarm.scope')}</Text>
        <GuardianContacts federation={federation} />
      </Stack>
    </Alert>
  );
}
