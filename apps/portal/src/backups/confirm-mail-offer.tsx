import { Alert, Stack, Text } from '@mantine/core';
import type { BackupOverview } from '@wardkeep/client/browser';
import { Icon } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useOverview } from '../device/use-overview.js';
import { useCheckUp } from './use-check-up.js';
import { ConfirmMail } from './warnings.js';

/** Offers to confirm a new backup's address, unless she has done so for another item or no guardian could send a code. */
export function ConfirmMailOffer({ backup }: { readonly backup: BackupOverview }): React.JSX.Element | null {
  const { t } = useTranslation('later');
  const { mail, backupId, federationId } = backup;
  const federation = useOverview().data?.federations.find((each) => each.federationId === federationId);
  const health = useCheckUp(federationId).checkUp.data?.backups.find((each) => each.backupId === backupId);
  const [isOffered] = useState(mail?.isConfirmed === false);
  const { senders = [] } = health?.mail ?? {};
  if (!isOffered || mail === null || federation === undefined || senders.length === 0) return null;
  const { state, color, icon } = mail.isConfirmed ? CONFIRMED : UNCONFIRMED;
  return (
    <Alert role="status" color={color} variant="light" icon={<Icon name={icon} />} title={t(`warnings.${state}.title`)}>
      <Stack gap="sm" align="flex-start" style={{ overflowWrap: 'anywhere' }}>
        <Text size="sm">{t(`warnings.${state}.text`, { address: mail.address })}</Text>
        {mail.isConfirmed ? null : <ConfirmMail backup={backup} federation={federation} />}
      </Stack>
    </Alert>
  );
}

const CONFIRMED = { state: 'ready', color: 'green', icon: 'check' } as const;
const UNCONFIRMED = { state: 'unconfirmed', color: 'yellow', icon: 'warning' } as const;
