import { Button, FileButton, Radio, Stack, Text, Textarea, TextInput } from '@mantine/core';
import { queryOptions, useQuery } from '@tanstack/react-query';
import { otherMnemonicLists, SecretBytes } from '@wardkeep/crypto';
import { AS_TYPED, ErrorText, Form, Icon, SecretWords, useFormat } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { BackAndNext } from '../../shell/back-and-next.js';
import { type DraftSecret, LABEL_LENGTH, labelOf } from './draft.js';
import { checkSeedPhrase, mayBeForeign, type SeedPhraseCheck } from './seed-phrase.js';
import { type SecretPlace, type ShareChoice, VaultShareNotice } from './vault-share.js';

interface SeedPhraseNoticeProps {
  readonly check: SeedPhraseCheck;
  /** For phrases from other word lists, which cannot be checked. */
  readonly onKeepAsNote: () => void;
}

/** Shows a seed phrase as it was parsed, and any errors in it. */
function SeedPhraseNotice({ check, onKeepAsNote }: SeedPhraseNoticeProps): React.JSX.Element {
  const { t } = useTranslation('later');
  const { words } = check;
  const isWrong = check.status === 'unknown-words' || check.status === 'wrong-checksum';
  return (
    <Stack gap="xs">
      <Stack gap="xs" aria-live="polite">
        {check.status === 'unknown-words' ? (
          <Text c="var(--mantine-color-error)">
            {t('seed.unknownWords', {
              words: check.unknown.map(({ place, word }) => t('seed.word', { place, word })).join(', '),
            })}
          </Text>
        ) : null}
        {check.status === 'wrong-count' ? (
          <Text c="dimmed">{t('seed.wrongCount', { count: words.length })}</Text>
        ) : null}
        {check.status === 'wrong-checksum' ? (
          <Text c="var(--mantine-color-error)">{t('seed.wrongChecksum')}</Text>
        ) : null}
        {check.status === 'valid' ? (
          <Text fw={600} c="var(--mantine-color-ward-light-color)">
            {t('seed.valid', { count: words.length })}
          </Text>
        ) : null}
      </Stack>
      {words.length === 0 ? null : <SecretWords kind="seed" words={words} label={t('seed.grid')} />}
      {isWrong ? (
        <div>
          <Button variant="subtle" onClick={onKeepAsNote}>
            {t('seed.keepAsNote')}
          </Button>
        </div>
      ) : null}
    </Stack>
  );
}

interface SecretStepProps {
  /** Maximum file size in bytes. */
  readonly limit: number;
  readonly place: SecretPlace;
  readonly initial: DraftSecret | null;
  /** The label of the previous version. */
  readonly label?: string | undefined;
  readonly onBack?: (() => void) | undefined;
  readonly onDone: (secret: DraftSecret) => void;
}

const KINDS = ['bip39', 'file', 'note'] as const;
type Kind = (typeof KINDS)[number];

/** Separate chunks, which are not loaded for an English phrase. */
const mnemonicLists = queryOptions({ queryKey: ['mnemonic-lists'], queryFn: otherMnemonicLists, staleTime: Infinity });

const encode = (text: string): SecretBytes => SecretBytes.from(new TextEncoder().encode(text));

const textOf = (secret: DraftSecret | null): string =>
  secret === null || secret.kind === 'file' ? '' : new TextDecoder().decode(secret.bytes.reveal());
const fileOf = (secret: DraftSecret | null): File | null =>
  secret?.kind === 'file' ? new File([new Uint8Array(secret.bytes.reveal())], secret.fileName ?? secret.label) : null;

function faultOf(file: File | null, limit: number): 'empty' | 'large' | null {
  if (file === null) return null;
  return file.size === 0 ? 'empty' : file.size > limit ? 'large' : null;
}

/** Asks for a seed phrase, a file or a note. */
export function SecretStep(props: SecretStepProps): React.JSX.Element {
  const { limit, place, initial, onBack, onDone } = props;
  const { t } = useTranslation(['app', 'later']);
  const format = useFormat();
  const [kind, setKind] = useState<Kind>(initial?.kind ?? 'bip39');
  const [text, setText] = useState(() => textOf(initial));
  const [label, setLabel] = useState(initial?.label ?? props.label ?? '');
  const [file, setFile] = useState(() => fileOf(initial));
  // Null until the file has been inspected.
  const [share, setShare] = useState<ShareChoice | null>(null);
  const [isOver, setOver] = useState(false);
  const [wasSent, setSent] = useState(false);
  const lists = useQuery({ ...mnemonicLists, enabled: kind === 'bip39' && mayBeForeign(text) });
  const check = checkSeedPhrase(text, lists.data);
  const fault = kind === 'file' ? faultOf(file, limit) : null;
  const isReady =
    kind === 'bip39'
      ? check.status === 'valid'
      : kind === 'note'
        ? text.trim() !== ''
        : file !== null && fault === null && share?.isFit === true;
  const choose = (chosen: File | null): void => {
    // Clears a label that was the previous file's name.
    if (file !== null && label === labelOf(file.name)) setLabel('');
    setFile(chosen);
    setShare(null);
  };
  const send = async (): Promise<void> => {
    setSent(true);
    if (!isReady) return;
    const named = labelOf(label);
    if (kind === 'file') {
      if (file === null) return;
      const bytes = new Uint8Array(await file.arrayBuffer());
      const secret = SecretBytes.from(bytes);
      bytes.fill(0);
      const fileName = labelOf(file.name) || t('secret.names.file');
      const { isShare = false, password, despite } = share ?? {};
      onDone({ kind, label: named || fileName, bytes: secret, ...(isShare ? { fileName, password, despite } : {}) });
      return;
    }
    const kept = kind === 'bip39' ? check.words.join(' ') : text;
    setText('');
    onDone({ kind, label: named === '' ? t(`secret.names.${kind}`) : named, bytes: encode(kept) });
  };
  return (
    <Form noValidate onSubmit={() => void send()}>
      <Stack gap="lg">
        <Radio.Group label={t('secret.kind')} value={kind} onChange={(value) => setKind(value)}>
          <Stack gap="xs" mt="xs">
            {KINDS.map((each) => (
              <Radio
                key={each}
                size="md"
                value={each}
                label={t(`secret.kinds.${each}`)}
                description={t(`secret.kindHints.${each}`)}
              />
            ))}
          </Stack>
        </Radio.Group>
        {kind === 'file' ? (
          <div
            className="portal-drop"
            data-over={isOver}
            onDragOver={(event) => {
              event.preventDefault();
              setOver(true);
            }}
            onDragLeave={() => setOver(false)}
            onDrop={(event) => {
              event.preventDefault();
              setOver(false);
              choose(event.dataTransfer.files[0] ?? null);
            }}
          >
            <Icon name="upload" size={28} />
            <FileButton onChange={choose}>
              {(button) => (
                <Button {...button} variant="light" size="lg">
                  {t('secret.chooseFile')}
                </Button>
              )}
            </FileButton>
            <Text role="status" fw={file === null ? 400 : 600} style={{ overflowWrap: 'anywhere' }}>
              {file === null
                ? t('secret.noFile', { limit: format.mostBytes(limit) })
                : t('secret.chosenFile', { name: file.name, size: format.bytes(file.size) })}
            </Text>
            {fault === null ? null : (
              <ErrorText>{t(`secret.faults.${fault}`, { limit: format.mostBytes(limit) })}</ErrorText>
            )}
          </div>
        ) : (
          <Textarea
            label={t(`secret.texts.${kind}`)}
            description={t(`secret.textHints.${kind}`)}
            autosize
            minRows={4}
            maxRows={12}
            {...AS_TYPED}
            autoComplete="off"
            maxLength={100_000}
            value={text}
            onChange={(event) => setText(event.currentTarget.value)}
          />
        )}
        {kind === 'file' && file !== null && fault === null ? (
          <VaultShareNotice
            key={`${file.name} ${String(file.size)} ${String(file.lastModified)}`}
            file={file}
            place={place}
            onChange={setShare}
          />
        ) : null}
        {kind === 'bip39' ? <SeedPhraseNotice check={check} onKeepAsNote={() => setKind('note')} /> : null}
        <TextInput
          label={t('secret.label')}
          description={t('secret.labelHint')}
          value={label}
          maxLength={LABEL_LENGTH}
          autoComplete="off"
          onChange={(event) => setLabel(event.currentTarget.value)}
        />
        {wasSent && !isReady && !(kind === 'file' && file !== null) ? (
          <ErrorText>{t(`secret.missing.${kind === 'bip39' && check.status === 'empty' ? 'phrase' : kind}`)}</ErrorText>
        ) : null}
        <BackAndNext onBack={onBack} />
      </Stack>
    </Form>
  );
}
