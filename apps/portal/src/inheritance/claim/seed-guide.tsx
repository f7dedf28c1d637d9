import { Alert, List, Text } from '@mantine/core';
import { type BackupSecret, FEDIMINT_WALLET_KIND } from '@wardkeep/protocol/internal';
import { Icon, SectionCard } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';

const STEPS = ['write', 'restore'] as const;

const SEEDS = ['bip39', 'seed', 'electrum', 'slip39', 'aezeed', 'monero', 'polyseed', FEDIMINT_WALLET_KIND];

/** Whether the guide applies to these secrets, which then belong right above it. */
export const hasWallet = (secrets: readonly BackupSecret[]): boolean =>
  secrets.some(({ kind }) => SEEDS.includes(kind) || kind === 'vault-share');

/** Explains wallet seeds and vault shares to someone who has never used a wallet. Renders nothing for other secrets. */
export function SeedGuide({
  secrets,
  isDoubted,
}: {
  readonly secrets: readonly BackupSecret[];
  /** Whether someone else may know a seed, so that the money cannot wait for the estate. */
  readonly isDoubted: boolean;
}): React.JSX.Element | null {
  const { t } = useTranslation();
  const has = (...kinds: string[]): boolean => secrets.some(({ kind }) => kinds.includes(kind));
  const hasSeed = has(...SEEDS);
  if (!hasWallet(secrets)) return null;
  return (
    <SectionCard title={t(hasSeed ? 'left.seed.title' : 'left.vault.title')}>
      {hasSeed ? (
        <>
          <Text>{t('left.seed.text')}</Text>
          <List type="ordered" spacing="xs">
            {[...STEPS, isDoubted ? 'moveNow' : 'move'].map((step) => (
              <List.Item key={step}>{t(`left.seed.steps.${step}`)}</List.Item>
            ))}
          </List>
          <Text>{t('left.seed.several')}</Text>
        </>
      ) : null}
      {has('bip39-passphrase') ? <Text>{t('left.seed.passphrase')}</Text> : null}
      {has('vault-share') ? <Text>{t('left.vault.text')}</Text> : null}
      <Alert color="yellow" variant="light" role="note" icon={<Icon name="warning" />}>
        {t(hasSeed ? 'left.seed.warning' : 'left.vault.warning')}
      </Alert>
    </SectionCard>
  );
}
