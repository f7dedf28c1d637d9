/** Follows a download or a print: asks the user to check it, and offers sharing and copying instead. */
import { Alert, Button, Group, Stack, Text } from '@mantine/core';
import { useMutation } from '@tanstack/react-query';
import { useTranslation } from 'react-i18next';
import { CopyText } from '../components/copy-text.js';
import { ErrorText } from '../components/text.js';
import { ErrorNotice } from '../feedback/error-notice.js';

export interface Attempt {
  readonly kind: 'download' | 'print';
  /** Offered to other apps, where the browser can share it. */
  readonly file?: File;
  /** Offered for copying. */
  readonly text?: string | undefined;
  /** Whether to warn against sending the file through a chat. */
  readonly isSecret?: boolean;
  /** Called once the user says that they have the file. Whatever counts the file as saved belongs here. */
  readonly onConfirmed?: (() => unknown) | undefined;
}

const LOCAL = { networkMode: 'always', gcTime: 0 } as const;

const canShare = (file: File): boolean =>
  typeof navigator.canShare === 'function' && navigator.canShare({ files: [file] });

export function SavingNotice({ kind, file, text, isSecret = false, onConfirmed }: Attempt): React.JSX.Element | null {
  const { t } = useTranslation('ui');
  // The click itself starts the share, as Safari requires. Its success means only that another app was opened.
  const share = useMutation({ mutationFn: (started: Promise<void>) => started, ...LOCAL });
  const confirm = useMutation({ mutationFn: async () => await onConfirmed?.(), ...LOCAL });
  if (confirm.isSuccess) return null;
  const isShareable = file !== undefined && canShare(file);
  return (
    <Alert
      color="gray"
      variant="light"
      role="status"
      w="100%"
      className="ward-no-print"
      title={t(`saving.${kind}.title`)}
    >
      <Stack gap="sm">
        <Text size="sm">{t(`saving.${kind}.text`)}</Text>
        {isShareable && isSecret ? <Text size="sm">{t('saving.secret')}</Text> : null}
        {share.isError && share.error.name !== 'AbortError' ? <ErrorText>{t('saving.notShared')}</ErrorText> : null}
        <ErrorNotice error={confirm.error} />
        <Group gap="sm">
          {onConfirmed === undefined ? null : (
            <Button size="sm" loading={confirm.isPending} onClick={() => confirm.mutate()}>
              {t('saving.confirm')}
            </Button>
          )}
          {isShareable ? (
            <Button size="sm" variant="default" onClick={() => share.mutate(navigator.share({ files: [file] }))}>
              {t('saving.share')}
            </Button>
          ) : null}
          {text === undefined ? null : <CopyText text={text} label={t('saving.copy')} />}
        </Group>
      </Stack>
    </Alert>
  );
}
