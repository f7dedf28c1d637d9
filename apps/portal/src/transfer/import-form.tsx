/** Opens keys that she has chosen, pasted or scanned, shows what they hold, and stores them only once she agrees. */
import { Button, Group, Stack } from '@mantine/core';
import type { BrowserClient, CallOptions, ImportPreview } from '@wardkeep/client/browser';
import { ErrorNotice, Form, SectionCard } from '@wardkeep/ui';
import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useTask } from '../device/use-task.js';
import { PreviewCard } from './import-preview.js';

interface ImportFormProps {
  readonly title: string;
  readonly text: string;
  readonly onPreview: (client: BrowserClient, options: CallOptions) => Promise<ImportPreview>;
  readonly onImport: (client: BrowserClient, options: CallOptions) => Promise<unknown>;
  readonly isDisabled: boolean;
  readonly onDone: (imported: ImportPreview) => void;
  readonly children: ReactNode;
}

export function ImportForm(props: ImportFormProps): React.JSX.Element {
  const { title, text, onPreview, onImport, isDisabled, onDone, children } = props;
  const { t } = useTranslation('later');
  const task = useTask();
  // The fields may change while the preview is made, so what she agrees to is fixed with it.
  const [opened, setOpened] = useState<{ readonly preview: ImportPreview; readonly store: typeof onImport } | null>(
    null,
  );
  if (opened === null) {
    const open = (): void => {
      void task.run(async (client, options) =>
        setOpened({ preview: await onPreview(client, options), store: onImport }),
      );
    };
    return (
      <SectionCard title={title} text={text}>
        <Form onSubmit={open}>
          <Stack gap="md">
            {children}
            <ErrorNotice error={task.error} />
            <Group>
              <Button type="submit" loading={task.isRunning} disabled={isDisabled}>
                {t('move.open')}
              </Button>
            </Group>
          </Stack>
        </Form>
      </SectionCard>
    );
  }
  const take = (): void => {
    void task.run(async (client, options) => {
      await opened.store(client, options);
      onDone(opened.preview);
    });
  };
  const cancel = (): void => {
    task.reset();
    setOpened(null);
  };
  return (
    <PreviewCard preview={opened.preview}>
      <ErrorNotice error={task.error} />
      <Group>
        <Button loading={task.isRunning} onClick={take}>
          {t('move.take')}
        </Button>
        <Button variant="default" disabled={task.isRunning} onClick={cancel}>
          {t('move.preview.cancel')}
        </Button>
      </Group>
    </PreviewCard>
  );
}
