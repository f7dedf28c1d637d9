/** The last step of moving to a new device, by file or by camera. */
import { Button, Checkbox, Group, Stack } from '@mantine/core';
import type { BrowserClient, CallOptions } from '@wardkeep/client/browser';
import { errorCode, ErrorNotice, Form, SectionCard } from '@wardkeep/ui';
import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { useTask } from '../device/use-task.js';
import { StorageWarning } from '../shell/storage-warning.js';
import { useDetour } from './bring-key.js';

interface TakeOverFormProps {
  readonly onImport: (client: BrowserClient, replace: boolean, options: CallOptions) => Promise<unknown>;
  readonly isDisabled?: boolean;
  readonly onDone: () => void;
  readonly children: ReactNode;
}

/** Imports another device's state. Replaces existing state only after confirmation. */
export function TakeOverForm(props: TakeOverFormProps): React.JSX.Element {
  const { onImport, isDisabled = false, onDone, children } = props;
  const { t } = useTranslation('later');
  const task = useTask();
  const [replaces, setReplaces] = useState(false);
  const isTaken = errorCode(task.error) === 'STATE_NOT_EMPTY';
  const take = (): void => {
    void task.run(async (client, options) => {
      await onImport(client, replaces, options);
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
          <Button type="submit" loading={task.isRunning} disabled={isDisabled}>
            {t('move.take')}
          </Button>
        </Group>
      </Stack>
    </Form>
  );
}

export function TakenOver({ title, text }: { readonly title: string; readonly text: string }): React.JSX.Element {
  const { t } = useTranslation('later');
  const { wayBack } = useDetour();
  const next = t(wayBack ? 'shell.next' : 'shell.toStart');
  return (
    <>
      <SectionCard title={title} text={wayBack ? t('move.bring.done') : text}>
        <Group>
          {/* The start page leads owners to their backups and claimants to their claims. */}
          <Button component={Link} to="/" {...wayBack}>
            {next}
          </Button>
        </Group>
      </SectionCard>
      <StorageWarning />
    </>
  );
}
