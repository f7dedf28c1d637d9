import { Alert, List, Stack, Text } from '@mantine/core';
import { mergeFedimintInvites, type FedimintWallet } from '@wardkeep/protocol/internal';
import { CopyText, Icon, QrCode } from '@wardkeep/ui';
import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';

const STEPS = ['save', 'install', 'restore', 'invites', 'wait'] as const;
const FIND_COMMAND = 'wardkeep fedimint find FILE';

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
          <div>{t('recovered.fedimint.oneRestores')}</div>
        </Stack>
      </Alert>
    </>
  );
}

/** One merged invite for each federation, then any stored invite that does not decode. */
function offeredInvites(invites: readonly string[]): { invite: string; fallbacks: readonly string[] }[] {
  const merged = mergeFedimintInvites(invites);
  const covered = new Set(merged.flatMap(({ invite, fallbacks }) => [invite, ...fallbacks]));
  return [...merged, ...invites.filter((each) => !covered.has(each)).map((invite) => ({ invite, fallbacks: [] }))];
}

/** Invites cannot spend, so they stay on the screen while the wallet app scans them. */
export function FedimintInvites({ invites }: Pick<FedimintWallet, 'invites'>): React.JSX.Element {
  const { t } = useTranslation();
  const offered = useMemo(() => offeredInvites(invites), [invites]);
  return (
    <>
      {offered.map(({ invite, fallbacks }, at) => {
        const label = t('recovered.fedimint.invite', { number: at + 1, total: offered.length });
        return (
          <details key={invite} className="ward-details">
            <summary>{label}</summary>
            <Stack gap="sm" mb="sm">
              <QrCode text={invite} label={label} />
              <Text size="sm" className="ward-mono" translate="no">
                {invite}
              </Text>
              <CopyText text={invite} label={t('recovered.fedimint.copyInvite')} />
              {fallbacks.length > 0 ? <Text size="sm">{t('recovered.fedimint.fallbacks')}</Text> : null}
            </Stack>
          </details>
        );
      })}
      <Text size="sm">{t('recovered.fedimint.anyGuardian')}</Text>
    </>
  );
}

export function FedimintWithoutApp(): React.JSX.Element {
  const { t } = useTranslation();
  return (
    <details className="ward-details">
      <summary>{t('recovered.fedimint.gone.title')}</summary>
      <Stack gap="sm">
        <Text>{t('recovered.fedimint.gone.otherApp')}</Text>
        <Text>{t('recovered.fedimint.gone.command')}</Text>
        <Text fw={650} className="ward-mono" translate="no">
          {FIND_COMMAND}
        </Text>
        <Text>{t('recovered.fedimint.gone.result')}</Text>
      </Stack>
    </details>
  );
}
