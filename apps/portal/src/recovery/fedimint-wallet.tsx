import { Alert, List, Stack, Text } from '@mantine/core';
import type { FedimintWallet } from '@wardkeep/protocol/internal';
import { CopyText, Icon, QrCode } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';

const STEPS = ['save', 'install', 'restore', 'invites'] as const;

/** Says where and how to restore. `wallet` is null if the secret is malformed or has a later version. */
export function FedimintAdvice({ wallet }: { readonly wallet: FedimintWallet | null }): React.JSX.Element {
  const { t } = useTranslation();
  return (
    <>
      {wallet === null ? (
        <Text>{t('recovered.fedimint.unreadable')}</Text>
      ) : (
        <>
          <div>
            <Text>{t('recovered.fedimint.app')}</Text>
            <Text fw={650} size="lg" translate="no" style={{ overflowWrap: 'anywhere' }}>
              {wallet.app}
            </Text>
            <Text fw={650}>{t('recovered.fedimint.number', { number: String(wallet.walletNumber) })}</Text>
          </div>
          <List type="ordered" spacing="xs">
            {STEPS.filter((step) => step !== 'invites' || wallet.invites.length > 0).map((step) => (
              <List.Item key={step}>{t(`recovered.fedimint.steps.${step}`)}</List.Item>
            ))}
          </List>
        </>
      )}
      <Alert color="yellow" variant="light" role="note" icon={<Icon name="warning" />}>
        <Stack gap="xs">
          <div>{t('recovered.fedimint.zero')}</div>
          <div>{t('recovered.fedimint.neverJoin')}</div>
        </Stack>
      </Alert>
    </>
  );
}

/** Invites cannot spend, so they stay on the screen while the wallet app scans them. */
export function FedimintInvites({ invites }: Pick<FedimintWallet, 'invites'>): React.JSX.Element {
  const { t } = useTranslation();
  return (
    <div>
      {invites.map((invite, at) => {
        const label = t('recovered.fedimint.invite', { number: at + 1, total: invites.length });
        return (
          <details key={invite} className="ward-details">
            <summary>{label}</summary>
            <Stack gap="sm" mb="sm">
              <QrCode text={invite} label={label} />
              <Text size="sm" ff="monospace" translate="no" style={{ overflowWrap: 'anywhere' }}>
                {invite}
              </Text>
              <CopyText text={invite} label={t('recovered.fedimint.copyInvite')} />
            </Stack>
          </details>
        );
      })}
    </div>
  );
}
