import { Button } from '@mantine/core';
import { ErrorNotice, SectionCard } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { AddressForm } from '../../links/address-form.js';
import { PrivateNetworkNotice } from '../../links/private-network-notice.js';

interface KeptCodeProps {
  readonly error: unknown;
  /** Tries the code again, at the addresses in an entry if one is given. */
  readonly onRetry: (entry?: string) => void;
  readonly onDrop: () => void;
}

/**
 * The ways on with an invite, kit or letter whose guardians were not found. Each keeps the code and its check of the
 * guardians, or says that it does not.
 */
export function KeptCode({ error, onRetry, onDrop }: KeptCodeProps): React.JSX.Element {
  const { t } = useTranslation();
  return (
    <>
      <PrivateNetworkNotice />
      <ErrorNotice error={error} />
      <SectionCard title={t('join.addressTitle')} text={t('join.addressText')}>
        <AddressForm onEntered={onRetry} />
      </SectionCard>
      <Button variant="default" onClick={() => onRetry()}>
        {t('join.again')}
      </Button>
      <Button variant="subtle" onClick={onDrop}>
        {t('join.otherCode')}
      </Button>
    </>
  );
}
