/** The last step of moving to a new device, by file or by camera. */
import { Button, Checkbox, Group, Stack } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { errorCode, ErrorNotice, Form, SectionCard } from '@wardkeep/ui';
import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { homeQuery } from '../backups/enrolment/home-federation.js';
import { portalClient } from '../device/client.js';
import { useOverview } from '../device/use-overview.js';
import { useTask } from '../device/use-task.js';
import { StorageWarning } from '../shell/storage-warning.js';
import { useDetour } from './bring-key.js';

interface TakeOverFormProps {
  readonly exported: string;
  /** Empty for an unencrypted export. */
  readonly passphrase: string;
  readonly onDone: () => void;
  readonly children: ReactNode;
}

/** Imports another device's state. Replaces existing state only after confirmation. */
export function TakeOverForm({ exported, passphrase, onDone, children }: TakeOverFormProps): React.JSX.Element {
  const { t } = useTranslation('later');
  const task = useTask();
  const [replaces, setReplaces] = useState(false);
  const isTaken = errorCode(task.error) === 'STATE_NOT_EMPTY';
  const take = (): void => {
    void task.run(async (client, options) => {
      const given = passphrase === '' ? {} : { passphrase };
      await client.importState(exported, { ...given, replace: replaces }, options);
      onDone();
    });
  };
  return (
    <Form onSubmit={take}>
      <Stack gap="md">
        {children}
        <ErrorNotice error={task.error} />
        {isTaken || replaces ? (
          <Checkbox
            size="md"
            label={t('move.replace')}
            checked={replaces}
            onChange={(event) => setReplaces(event.currentTarget.checked)}
          />
        ) : null}
        <Group>
          <Button type="submit" loading={task.isRunning} disabled={exported.trim() === ''}>
            {t('move.take')}
          </Button>
        </Group>
      </Stack>
    </Form>
  );
}

/** After a fire, the imported keys may know only dead addresses. The guardian who serves this page has the new ones. */
function useNewAddresses(): { readonly isBusy: boolean; readonly error: unknown } {
  const overview = useOverview();
  const elsewhere = (overview.data?.federations ?? []).filter(({ guardians }) =>
    guardians.every(({ urls }) => urls.every((url) => new URL(url).origin !== window.location.origin)),
  );
  // On a self-hosted copy this fails, and there is nothing to learn.
  const home = useQuery({ ...homeQuery, enabled: elsewhere.length > 0, retry: false });
  const invite = home.data?.invite ?? '';
  const joined = useQuery({
    queryKey: ['new-addresses', invite],
    queryFn: ({ signal }) => portalClient().join(invite, { signal }),
    enabled: elsewhere.some(({ federationId }) => federationId === home.data?.federation.federationId),
  });
  return { isBusy: overview.isFetching || home.isLoading || joined.isFetching, error: joined.error };
}

export function TakenOver({ text }: { readonly text: string }): React.JSX.Element {
  const { t } = useTranslation('later');
  const { isBusy, error } = useNewAddresses();
  const { wayBack } = useDetour();
  const next = t(wayBack ? 'shell.next' : 'shell.toStart');
  return (
    <>
      <SectionCard title={t('move.inDoneTitle')} text={wayBack ? t('move.bring.done') : text}>
        <ErrorNotice error={error} />
        <Group>
          {/* The start page leads owners to their backups and claimants to their claims. */}
          {isBusy ? (
            <Button loading>{next}</Button>
          ) : (
            <Button component={Link} to="/" {...wayBack}>
              {next}
            </Button>
          )}
        </Group>
      </SectionCard>
      <StorageWarning />
    </>
  );
}
