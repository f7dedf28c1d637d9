import { Alert } from '@mantine/core';
import type { SeedDoubt } from '@wardkeep/protocol/internal';
import { Icon } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';

/** Says why someone else may know a backup's seed, and that it only serves to move the money. */
export function DoubtNotice(props: {
  readonly doubt: SeedDoubt | undefined;
  readonly kind: 'recovery' | 'inheritance';
}): React.JSX.Element | null {
  const { t } = useTranslation();
  const { doubt, kind } = props;
  if (doubt === undefined) return null;
  return (
    <Alert color="red" variant="light" role="note" icon={<Icon name="warning" />} title={t('doubt.title')}>
      {t(`doubt.why.${doubt}`)} {t(`doubt.${kind}`)}
    </Alert>
  );
}

/** Says that guardians can bring back the version from before the loss, which closing the backup would give up. */
export function EarlierNotice(props: {
  readonly backups: readonly { readonly hasEarlier?: true }[] | undefined;
}): React.JSX.Element | null {
  const { t } = useTranslation();
  if (props.backups?.some(({ hasEarlier }) => hasEarlier) !== true) return null;
  return (
    <Alert color="yellow" variant="light" role="note" icon={<Icon name="warning" />} title={t('doubt.earlier.title')}>
      {t('doubt.earlier.text')}
    </Alert>
  );
}
