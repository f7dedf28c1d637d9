import {
  Alert,
  Button,
  Fieldset,
  FileButton,
  Group,
  Input,
  PasswordInput,
  Progress,
  Radio,
  Stack,
  Text,
  TextInput,
} from '@mantine/core';
import { useMutation } from '@tanstack/react-query';
import { type RestoreChoices, type RestoreResult, UNSET_NODE } from '@wardkeep/operator';
import { isNodeUrl, type RescueSheet } from '@wardkeep/protocol/internal';
import { AS_TYPED, ErrorNotice, Form, Hint, Icon, Page, useFormat } from '@wardkeep/ui';
import { type ReactNode, useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { tidyAddress } from '../../api/validate.js';
import { SetupCodeInput } from '../auth/setup-code-input.js';
import { readLock, unlockForNode } from './restore-secret.js';
import { RestoreSheet } from './restore-sheet.js';
import { RestoredNotice } from './restored-notice.js';
import {
  cancelUpload,
  finishUpload,
  loadChoices,
  startUpload,
  type StoredFile,
  type Upload,
  type UploadProgress,
} from './upload-share-file.js';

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
  /** Whether the node has no files of its own to offer. */
  readonly isOnly: boolean;
  readonly isMissing: boolean;
  readonly onChange: (file: File) => void;
}): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const { file } = props;
  return (
    <Input.Wrapper
      label={t(props.isOnly ? 'restore.file' : 'restore.otherFile')}
      labelElement="div"
      size="md"
      required={props.isOnly}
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

function StoredFiles(props: {
  readonly files: readonly StoredFile[];
  readonly chosen: File | StoredFile | null;
  readonly onChange: (file: StoredFile) => void;
}): React.JSX.Element | null {
  const { t } = useTranslation();
  const format = useFormat();
  if (props.files.length === 0) return null;
  return (
    <Fieldset legend={t('restore.found')} style={{ overflowWrap: 'anywhere' }}>
      <Stack gap="sm">
        {props.files.map((file) => (
          <Radio
            key={file.name}
            name="stored"
            label={format.time(file.madeAt)}
            description={`${file.name} (${format.bytes(file.size)})`}
            checked={file === props.chosen}
            onChange={() => props.onChange(file)}
          />
        ))}
      </Stack>
    </Fieldset>
  );
}

interface Restored {
  readonly result: RestoreResult;
  readonly isBySheet: boolean;
}

function RestoreForm(props: {
  readonly code: string;
  readonly choices: RestoreChoices;
  readonly back: ReactNode;
  readonly onDone: (restored: Restored) => void;
}): React.JSX.Element {
  const { t } = useTranslation();
  const { code, choices } = props;
  const [passphrase, setPassphrase] = useState('');
  const [address, setAddress] = useState(choices.url === UNSET_NODE.url ? '' : choices.url);
  const [file, setFile] = useState<File | StoredFile | null>(choices.files[0] ?? null);
  const [isSubmitted, setSubmitted] = useState(false);
  const [upload, setUpload] = useState<Upload | null>(null);
  const [progress, setProgress] = useState<UploadProgress>({ step: 'upload', done: 0 });
  const [sheet, setSheet] = useState<RescueSheet | null>(null);
  useEffect(() => () => sheet?.identity.wipe(), [sheet]);
  const { mutate: inspect, data: lock, error: unreadable } = useMutation({ mutationFn: readLock });
  useEffect(() => {
    if (file !== null) inspect(file);
  }, [file, inspect]);
  const url = address === null ? undefined : tidyAddress(address);
  const isUrlWrong = url !== undefined && !isNodeUrl(url);
  const restore = useMutation({
    mutationFn: async (chosen: File | StoredFile) => {
      setUpload(null);
      setProgress({ step: chosen instanceof File ? 'upload' : 'read', done: 0 });
      // With a sheet, an unencrypted file is refused: anyone could have put it into the storage.
      const isBySheet = sheet !== null && (await readLock(chosen)) !== 'passphrase';
      const started = await startUpload(code, chosen, isBySheet ? await unlockForNode(chosen, sheet) : passphrase, url);
      setUpload(started);
      return { result: await finishUpload(started, setProgress), isBySheet };
    },
    onSuccess: props.onDone,
  });
  const submit = (): void => {
    setSubmitted(true);
    if (file !== null && !isUrlWrong) restore.mutate(file);
  };
  // An error about the previous sheet or file would seem to be about the new one.
  const { reset } = restore;
  useEffect(() => reset(), [sheet, file, reset]);
  if (restore.isPending) return <Running progress={progress} upload={upload} />;
  return (
    <Form onSubmit={submit}>
      <Stack>
        {lock === 'passphrase' ? null : <RestoreSheet sheet={sheet} onChange={setSheet} />}
        <StoredFiles files={choices.files} chosen={file} onChange={setFile} />
        <FileChoice
          file={file instanceof File ? file : null}
          isOnly={choices.files.length === 0}
          isMissing={isSubmitted && file === null}
          onChange={setFile}
        />
        {lock === 'none' ? (
          <Alert color="yellow" icon={<Icon name="warning" />}>
            {t('restore.unencrypted')}
          </Alert>
        ) : null}
        {lock === 'passphrase' ? (
          <PasswordInput
            label={t('shareFiles.passphrase')}
            description={t('restore.passphraseHint')}
            autoComplete="off"
            value={passphrase}
            onChange={(event) => setPassphrase(event.currentTarget.value)}
          />
        ) : null}
        {address === null ? null : (
          <TextInput
            label={t('node.url')}
            description={t('node.urlHint')}
            required
            {...AS_TYPED}
            inputMode="url"
            value={address}
            error={isSubmitted && isUrlWrong && t('fields.urls')}
            onChange={(event) => setAddress(event.currentTarget.value)}
          />
        )}
        <Hint>{t('restore.ownFile')}</Hint>
        <ErrorNotice error={restore.error ?? unreadable} />
        <Button type="submit">{t('restore.submit')}</Button>
        {props.back}
      </Stack>
    </Form>
  );
}

/** First run on a replacement machine: the holder of the setup code restores a guardian's share file. */
export default function RestorePage(props: {
  /** The code that the wizard has obtained; empty if the operator types one. */
  readonly code: string;
  /** Receives the setup code if the restored node needs it for its first sign-in. */
  readonly onLeave: (code?: string) => void;
}): React.JSX.Element {
  const { t } = useTranslation();
  const { code: given, onLeave } = props;
  const [code, setCode] = useState(given);
  const [restored, setRestored] = useState<Restored | null>(null);
  const { mutate: load, ...choices } = useMutation({ mutationFn: loadChoices });
  useEffect(() => {
    if (given !== '') load(given);
  }, [given, load]);
  if (restored !== null)
    return (
      <RestoredNotice {...restored} code={code} onContinue={() => onLeave(restored.isBySheet ? code : undefined)} />
    );
  const back = (
    <Button variant="subtle" onClick={() => onLeave()}>
      {t('restore.back')}
    </Button>
  );
  return (
    <Page title={t('restore.title')} text={t('restore.text')}>
      <div className="ward-card">
        {choices.data === undefined ? (
          <Form onSubmit={() => load(code)}>
            <Stack>
              <SetupCodeInput
                description={t('restore.codeHint')}
                value={code}
                onChange={(event) => setCode(event.currentTarget.value)}
              />
              <ErrorNotice error={choices.error} />
              <Button type="submit" loading={choices.isPending}>
                {t('firstRun.continue')}
              </Button>
              {back}
            </Stack>
          </Form>
        ) : (
          <RestoreForm code={code} choices={choices.data} back={back} onDone={setRestored} />
        )}
      </div>
    </Page>
  );
}
