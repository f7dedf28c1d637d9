import { Alert, Button, Group, Stack } from '@mantine/core';
import { ErrorNotice, Form, Icon, useSaving } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { normalizePassphrase } from '@wardkeep/protocol/internal';
import { useTask } from '../device/use-task.js';
import { SecretInput } from '../shell/secret-input.js';
import { useSavedKeys } from '../shell/use-saved-keys.js';

const SHORTEST_PASSPHRASE = 8;

/** Saves this device's state as an encrypted key file. The passphrase is typed twice, since it may be needed only years later. */
export default function KeyFileForm({ onSaved }: { readonly onSaved?: () => void }): React.JSX.Element {
  const { t } = useTranslation('later');
  const saving = useSaving();
  const task = useTask();
  const [, recordSaved] = useSavedKeys();
  const [passphrase, setPassphrase] = useState('');
  const [repeated, setRepeated] = useState('');
  const [isSaved, setSaved] = useState(false);
  const save = (): void => {
    void task.run(async (client, options) => {
      // Read before the export, so that a key added meanwhile never counts as saved.
      const overview = await client.overview();
      const text = await client.exportState(passphrase, options);
      const onConfirmed = (): void => {
        recordSaved(overview);
        setPassphrase('');
        setRepeated('');
        setSaved(true);
        onSaved?.();
      };
      setSaved(false);
      saving.download({ name: 'wardkeep-device.txt', type: 'text/plain', content: text, text, onConfirmed });
    });
  };
  return (
    <Form onSubmit={save}>
      <Stack gap="md">
        <SecretInput
          label={t('move.newPassphrase')}
          description={t('move.newPassphraseHint')}
          autoComplete="new-password"
          value={passphrase}
          onChange={(event) => setPassphrase(event.currentTarget.value)}
        />
        <SecretInput
          label={t('move.repeat')}
          autoComplete="new-password"
          error={passphrase.startsWith(repeated) ? null : t('move.different')}
          value={repeated}
          onChange={(event) => setRepeated(event.currentTarget.value)}
        />
        <ErrorNotice error={task.error} />
        {isSaved ? (
          <Alert variant="light" role="status" icon={<Icon name="check" />}>
            {t('storage.saved')}
          </Alert>
        ) : null}
        <Group>
          <Button
            type="submit"
            loading={task.isRunning}
            disabled={[...normalizePassphrase(passphrase)].length < SHORTEST_PASSPHRASE || repeated !== passphrase}
            leftSection={<Icon name="download" />}
          >
            {t('move.save')}
          </Button>
        </Group>
        {saving.notice}
      </Stack>
    </Form>
  );
}
