import { Alert, Stack } from '@mantine/core';
import type { FederationView } from '@wardkeep/client/browser';
import { Icon } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { GuardianContacts } from './enrolment/federation-check.js';

/** Says what an owner can still do once guardians have overridden this device's key. */
export function OverriddenNotice(props: { readonly federation: FederationView }): React.JSX.Element {
  const { t } = useTranslation();
  return (
    <Alert color="red" variant="light" icon={<Icon name="warning" />} title={t('alarm.overridden.device')}>
      <Stack gap="sm">
        {t('alarm.overridden.text')}
        <GuardianContacts federation={props.federation} />
      </Stack>
    </Alert>
  );
}
