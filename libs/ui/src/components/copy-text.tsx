/** A button that copies a text to the clipboard. Where the browser refuses, as it does without HTTPS, it shows the text. */
import { Button, Textarea } from '@mantine/core';
import { useClipboard } from '@mantine/hooks';
import { useTranslation } from 'react-i18next';
import { Icon } from './icon.js';

export function CopyText({ text, label }: { readonly text: string; readonly label?: string }): React.JSX.Element {
  const { t } = useTranslation('ui');
  const clipboard = useClipboard({ timeout: 2500 });
  if (clipboard.error !== null) {
    return (
      <Textarea
        label={t('notCopied')}
        value={text}
        readOnly
        autoFocus
        spellCheck={false}
        w="100%"
        onFocus={(event) => event.currentTarget.select()}
      />
    );
  }
  return (
    <Button
      variant="default"
      size="sm"
      leftSection={<Icon name={clipboard.copied ? 'check' : 'copy'} size={16} />}
      onClick={() => clipboard.copy(text)}
    >
      <span aria-live="polite">{clipboard.copied ? t('copied') : (label ?? t('copy'))}</span>
    </Button>
  );
}
