import { Text } from '@mantine/core';
import { useQueryClient } from '@tanstack/react-query';
import type { FederationView } from '@wardkeep/client/browser';
import { ErrorNotice } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Folded } from '../backups/enrolment/folded.js';
import { useTask } from '../device/use-task.js';
import { AddressForm } from './address-form.js';
import { addressesIn } from './linked-guardians.js';
import { PrivateNetworkNotice } from './private-network-notice.js';
import { askAgain } from './use-linked-guardians.js';

/** What she can do when a joined federation does not respond. Folded, because the usual cause is her connection. */
export function ReachGuardians({ federationId }: Pick<FederationView, 'federationId'>): React.JSX.Element {
  const { t } = useTranslation('later');
  const queries = useQueryClient();
  const task = useTask();
  const reconnect = (text: string): void =>
    void task.run(async (client, options) => {
      await client.reconnect(federationId, addressesIn(text), options);
      await askAgain(queries);
    });
  return (
    <>
      <PrivateNetworkNotice />
      <Folded title={t('reach.title')}>
        <Text size="sm">{t('reach.text')}</Text>
        <ErrorNotice error={task.error} />
        <AddressForm onEntered={reconnect} loading={task.isRunning} />
      </Folded>
    </>
  );
}
