import { Alert, Text } from '@mantine/core';
import type { ReshareView } from '@wardkeep/protocol';
import { Icon } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { useNames } from './use-names.js';

/** Shows the backups that this node still lacks, and each source guardian's problem. */
export function ReshareTransfer({ reshare }: { readonly reshare: ReshareView }): React.JSX.Element | null {
  const { t } = useTranslation();
  const namesOf = useNames(reshare);
  if (reshare.transfer === undefined) return null;
  const { missing, locked, sources } = reshare.transfer;
  return (
    <Alert color="orange" icon={<Icon name="clock" />} title={t('reshare.transfer.title')} role="status">
      {missing === 0 ? null : <Text size="sm">{t('reshare.transfer.missing', { number: missing })}</Text>}
      {locked === 0 ? null : <Text size="sm">{t('reshare.transfer.locked', { number: locked })}</Text>}
      {sources.map(({ index, cause, code }) => (
        <Text size="sm" key={index}>
          {t(`reshare.transfer.causes.${cause}`, { name: namesOf([index])[0], code })}
        </Text>
      ))}
      <Text size="sm">{t('reshare.transfer.advice')}</Text>
    </Alert>
  );
}
