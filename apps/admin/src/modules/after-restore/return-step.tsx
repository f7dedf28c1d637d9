import { Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { findSelf } from '../federation/find-self.js';
import { PeerAddressForm } from './peer-address-form.js';
import { ForAdmins, type StepProps, WaitingFor } from './step-parts.js';

/** Says which file the missing guardians must restore, and finds those that are back at a new address. */
export function ReturnStep(props: StepProps): React.JSX.Element {
  const { t } = useTranslation();
  const { config } = props.status;
  const { needed } = props.outlook;
  const epoch = String(config?.epoch);
  return (
    <>
      <WaitingFor {...props} />
      <Text size="sm">
        {t('restoreChecklist.return.file', { copy: `keys${epoch}`, download: `epoch${epoch}`, needed })}
      </Text>
      <Text size="sm">
        {t('restoreChecklist.return.ownAddress')} <strong translate="no">{findSelf(config)?.urls[0]}</strong>
      </Text>
      <ForAdmins>
        <PeerAddressForm quorum={needed} />
      </ForAdmins>
    </>
  );
}
