/** Takes a guardian's rescue sheet by camera, photo or keyboard. */
import { Button, Group, Stack, Textarea } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Hint } from '../components/text.js';
import { ErrorNotice } from '../feedback/error-notice.js';
import { AS_TYPED } from '../text/as-typed.js';
import { QrReader } from './qr-reader.js';

interface RescueSheetInputProps {
  /** Receives the trimmed text. If it throws or rejects, the error is shown and typed text stays for correction. */
  readonly onText: (text: string) => unknown;
  /** As for `ErrorNotice`. */
  readonly ownMessages?: string;
}

/** Unlike `QrScanner`, it never shows a scanned text, which is a secret here. */
export function RescueSheetInput({ onText, ...notice }: RescueSheetInputProps): React.JSX.Element {
  const { t } = useTranslation('ui');
  const [typed, setTyped] = useState('');
  const [error, setError] = useState<unknown>(null);
  const [isBusy, setBusy] = useState(false);
  const [attempts, setAttempts] = useState(0);
  const take = async (text: string): Promise<void> => {
    setAttempts((count) => count + 1);
    setError(null);
    setBusy(true);
    try {
      await onText(text.trim());
      setTyped('');
    } catch (cause) {
      setError(cause);
    } finally {
      setBusy(false);
    }
  };
  return (
    <Stack gap="sm">
      {/* The key stops the camera, and lets the same photo be chosen again. */}
      <QrReader key={attempts} onText={(text) => void take(text)} />
      <Hint>{t('sheet.photo')}</Hint>
      <Textarea
        label={t('sheet.type')}
        autosize
        minRows={2}
        maxRows={8}
        {...AS_TYPED}
        autoComplete="off"
        value={typed}
        onChange={(event) => setTyped(event.currentTarget.value)}
      />
      <ErrorNotice error={error} {...notice} />
      <Group>
        <Button variant="light" disabled={typed.trim() === ''} loading={isBusy} onClick={() => void take(typed)}>
          {t('sheet.use')}
        </Button>
      </Group>
    </Stack>
  );
}
