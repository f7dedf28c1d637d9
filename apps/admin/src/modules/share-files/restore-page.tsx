import { Button, FileButton, Group, Input, PasswordInput, Progress, Stack, Text } from '@mantine/core';
import { useMutation } from '@tanstack/react-query';
import { ErrorNotice, Hint, Icon, Page, useFormat } from '@wardkeep/ui';
import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { SetupCodeInput } from '../auth/setup-code-input.js';
import { RestoredNotice } from './restored-notice.js';
import { cancelUpload, finishUpload, startUpload, type Upload, type UploadProgress } from './upload-share-file.js';

function Running(props: { readonly progress: UploadProgress; readonly upload: Upload | null }): React.JSX.Element {
  const { t } = useTranslation();
  const { progress, upload } = props;
  const cancel = useMutation({ mutationFn: cancelUpload });
  const percent = Math.floor(100 * progress.done);
  useEffect(() => {
    const warn = (event: BeforeUnloadEvent): void => event.preventDefault();
    window.addEventListener('beforeunload', warn);
    return () => window.removeEventListener('beforeunload', warn);
  }, []);
  return (
    <Stack>
      <Group justify="space-between" wrap="nowrap">
        <Text role="status">{t(`restore.steps.${progress.step}`)}</Text>
        <Text aria-hidden>{t('restore.percent', { percent })}</Text>
      </Group>
      <Progress value={percent} size="lg" aria-label={t('restore.progress')} />
      <Hint>{t('restore.keepOpen')}</Hint>
      <ErrorNotice error={cancel.error} />
      <Button
        variant="default"
        disabled={upload === null}
        loading={cancel.isPending || cancel.isSuccess}
        onClick={() => upload && cancel.mutate(upload)}
      >
        {t('restore.cancel')}
      </Button>
    </Stack>
  );
}

function FileChoice(props: {
  readonly file: File | null;
  readonly isMissing: boolean;
  readonly onChange: (file: File) => void;
}): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const { file } = props;
  return (
    <Input.Wrapper
      label={t('restore.file')}
      labelElement="div"
      size="md"
      required
      error={props.isMissing && t('restore.noFile')}
    >
      <Group gap="sm" my={4}>
        <FileButton onChange={(chosen) => chosen && props.onChange(chosen)}>
          {(button) => (
            <Button {...button} variant="default" leftSection={<Icon name="plus" />}>
              {t('restore.choose')}
            </Button>
          )}
        </FileButton>
        <Text size="sm" aria-live="polite" style={{ overflowWrap: 'anywhere' }}>
          {file === null ? '' : `${file.name} (${format.bytes(file.size)})`}
        </Text>
      </Group>
    </Input.Wrapper>
  );
}

/** First run on a replacement machine: the holder of the setup code uploads a guardian's share file. */
export default function RestorePage({ onLeave }: { readonly onLeave: () => void }): React.JSX.Element {
  const { t } = useTranslation();
  const [code, setCode] = useState('');
  const [passphrase, setPassphrase] = useState('');
  const [file, setFile] = useState<File | null>(null);
  const [isSubmitted, setSubmitted] = useState(false);
  const [upload, setUpload] = useState<Upload | null>(null);
  const [progress, setProgress] = useState<UploadProgress>({ step: 'upload', done: 0 });
  const restore = useMutation({
    mutationFn: async (chosen: File) => {
      setUpload(null);
      setProgress({ step: 'upload', done: 0 });
      const started = await startUpload(code, chosen, passphrase);
      setUpload(started);
      return finishUpload(started, setProgress);
    },
  });
  const submit = (event: React.SyntheticEvent): void => {
    event.preventDefault();
    setSubmitted(true);
    if (file !== null) restore.mutate(file);
  };
  if (restore.data !== undefined) return <RestoredNotice result={restore.data} onContinue={onLeave} />;
  return (
    <Page title={t('restore.title')} text={t('restore.text')}>
      <div className="ward-card">
        {restore.isPending ? (
          <Running progress={progress} upload={upload} />
        ) : (
          <form onSubmit={submit}>
            <Stack>
              <SetupCodeInput
                description={t('restore.codeHint')}
                value={code}
                onChange={(event) => setCode(event.currentTarget.value)}
              />
              <FileChoice file={file} isMissing={isSubmitted && file === null} onChange={setFile} />
              <PasswordInput
                label={t('shareFiles.passphrase')}
                description={t('restore.passphraseHint')}
                autoComplete="off"
                value={passphrase}
                onChange={(event) => setPassphrase(event.currentTarget.value)}
              />
              <Hint>{t('restore.ownFile')}</Hint>
              <ErrorNotice error={restore.error} />
              <Button type="submit">{t('restore.submit')}</Button>
              <Button variant="subtle" onClick={onLeave}>
                {t('restore.back')}
              </Button>
            </Stack>
          </form>
        )}
      </div>
    </Page>
  );
}
