import { Group, Radio, Stack, Text, Textarea, TextInput } from '@mantine/core';
import { findBreakage, MAX_LABEL_LENGTH, toLabel } from '@wardkeep/client/internal';
import { consumeBytes, SecretBytes } from '@wardkeep/crypto/internal';
import { AS_TYPED, ErrorText, Form, useFormat } from '@wardkeep/ui';
import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { hasHiddenSpace } from '../../recovery/secret-display.js';
import { BackAndNext } from '../../shell/back-and-next.js';
import type { DraftSecret } from './draft.js';
import { fileFault, FileField } from './file-field.js';
import { FORM_KINDS, type FormKind } from './form-kind.js';
import { SeedNotice, ValidNotice } from './seed-notice.js';
import { FileWarnings, SecretWarnings } from './secret-warnings.js';
import { hasValidWords, useTextCheck } from './use-text-check.js';
import { type SecretPlace, type ShareChoice, VaultShareNotice } from './vault-share.js';

interface SecretStepProps {
  /** Maximum size in bytes. */
  readonly limit: number;
  readonly place: SecretPlace;
  readonly initial: DraftSecret | null;
  /** The kind that is selected at first. */
  readonly kind: FormKind;
  /** The label of the submit button. */
  readonly next?: string | undefined;
  /** The name that is filled in at first. */
  readonly label?: string | undefined;
  /** Shown above the buttons. */
  readonly children?: ReactNode;
  readonly onBack?: (() => void) | undefined;
  readonly onDone: (secret: DraftSecret) => void;
}

function secretBytes(bytes: Uint8Array): SecretBytes {
  return consumeBytes(bytes, (read) => SecretBytes.from(read));
}

const encode = (text: string): SecretBytes => secretBytes(new TextEncoder().encode(text));
const decode = (bytes: SecretBytes | undefined): string =>
  new TextDecoder('utf-8', { ignoreBOM: true }).decode(bytes?.reveal());
const textOf = (secret: DraftSecret | null): string =>
  secret?.kind === 'file' ? '' : decode(secret?.bytes) + (secret?.invites ? `\n${decode(secret.invites.bytes)}` : '');
const fileOf = (secret: DraftSecret | null): File | null =>
  secret?.kind === 'file' ? new File([secret.bytes.reveal()], secret.fileName ?? secret.label) : null;

/** Asks for a wallet seed, a file or a note. No secret field has a `maxLength`, which would silently cut a paste. */
export function SecretStep(props: SecretStepProps): React.JSX.Element {
  const { limit, place, initial, children, next, onBack, onDone } = props;
  const { t } = useTranslation(['app', 'later']);
  const format = useFormat();
  const [kind, setKind] = useState<FormKind>(initial?.kind === 'seed' ? 'bip39' : (initial?.kind ?? props.kind));
  const [text, setText] = useState(() => textOf(initial));
  const [passphrase, setPassphrase] = useState(() => decode(initial?.passphrase?.bytes));
  const [walletApp, setWalletApp] = useState(() => decode(initial?.walletApp?.bytes));
  const [label, setLabel] = useState(initial?.label ?? props.label ?? '');
  const [file, setFile] = useState(() => fileOf(initial));
  // Null until the file has been inspected.
  const [share, setShare] = useState<ShareChoice | null>(null);
  // Counts the chosen files, so that each is inspected, even if it is the same file again.
  const [choices, setChoices] = useState(0);
  const [isUnfolded, setUnfolded] = useState(passphrase !== '');
  const [wasSent, setSent] = useState(false);
  const [isFileRefused, setFileRefused] = useState(false);
  const isSeed = kind === 'bip39';
  const {
    seed: check,
    invites,
    warnings,
    isValidKey,
    validSeeds,
    isFingerprint,
    isDoubtful,
    isBroken,
    lacksLists,
    isLoading,
  } = useTextCheck(kind === 'file' ? '' : text, isSeed ? 'seed' : 'note', wasSent);
  const isValid = hasValidWords(check);
  const isUnanswered = check.status === 'ambiguous' && walletApp.trim() === '';
  const isFileFit = file !== null && fileFault(file, limit) === null;
  // A renewal may repeat what the backup already holds, which only the client can tell.
  const isNew = place.backupId === undefined;
  const isRefused = isNew && isBroken;
  const isUnchecked = isNew && lacksLists !== null;
  const isJudged = lacksLists !== 'loading' && lacksLists !== 'failed';
  const mayContinueAnyway = isDoubtful && !isBroken && !isUnchecked;
  const findFault = (): string | null => {
    if (kind === 'file' && file === null) return t('secret.missing.file');
    if (kind === 'file' && isFileRefused) return t('secret.missing.otherFile');
    if (kind === 'file') return share?.isFit === false ? t('secret.missing.share') : null;
    if (text.trim() === '') return t(isSeed ? 'secret.missing.phrase' : 'secret.missing.note');
    if (isFingerprint) return t('seed.fingerprint');
    if (isRefused) return t('seed.broken');
    if (isUnchecked) return t('seed.noList');
    if (new Blob(isSeed ? [text, passphrase, walletApp] : [text]).size > limit) {
      return t('secret.faults.long', { limit: format.mostBytes(limit) });
    }
    return null;
  };
  const fault = findFault();
  const choose = (chosen: File | null): void => {
    // Clears a label that was the previous file's name.
    if (file !== null && label === toLabel(file.name)) setLabel('');
    setFile(chosen);
    setShare(null);
    setFileRefused(false);
    setChoices(choices + 1);
  };
  const textSecret = (named: string): DraftSecret => {
    if (!isSeed) return { kind: 'note', label: named || t('secret.names.note'), bytes: encode(text) };
    const isStandard = check.status === 'valid';
    return {
      kind: isStandard ? 'bip39' : 'seed',
      label: named || t(check.status === 'electrum' ? 'secret.names.electrum' : 'secret.names.bip39'),
      bytes: encode(isValid ? check.words.join(' ') : text),
      // Text that is saved as typed still holds its invites.
      invites:
        isValid && invites.length > 0 ? { label: t('secret.invites'), bytes: encode(invites.join('\n')) } : undefined,
      walletApp:
        walletApp.trim() === '' ? undefined : { label: t('secret.walletApp'), bytes: encode(walletApp.trim()) },
      passphrase: passphrase === '' ? undefined : { label: t('secret.passphrase'), bytes: encode(passphrase) },
    };
  };
  const send = async (): Promise<void> => {
    setSent(true);
    if (fault !== null) return;
    const named = toLabel(label);
    if (kind !== 'file') onDone(textSecret(named));
    else if (isFileFit && share?.isFit === true) {
      const bytes = secretBytes(new Uint8Array(await file.arrayBuffer()));
      if (isNew && (await findBreakage({ kind, bytes: bytes.reveal(), fileName: file.name })) !== null) {
        bytes.wipe();
        setFileRefused(true);
        return;
      }
      const { password, despite } = share;
      const fileLabel = named || toLabel(file.name) || t('secret.names.file');
      onDone({ kind, label: fileLabel, bytes, fileName: file.name, password, despite });
    }
  };
  return (
    <Form noValidate onSubmit={() => void send()}>
      <Stack gap="md">
        <Radio.Group
          label={t('secret.kind')}
          value={kind}
          onChange={(value) => {
            setKind(value);
            setSent(false);
          }}
        >
          <Group gap="lg" mt="xs">
            {FORM_KINDS.map((each) => (
              <Radio key={each} size="md" value={each} label={t(`secret.kinds.${each}`)} />
            ))}
          </Group>
        </Radio.Group>
        {kind === 'file' ? (
          <FileField file={file} limit={limit} onChange={choose} />
        ) : (
          <Textarea
            label={t(`secret.names.${kind}`)}
            description={t(`secret.textHints.${kind}`)}
            autosize
            minRows={3}
            {...AS_TYPED}
            autoComplete="off"
            value={text}
            onChange={(event) => setText(event.currentTarget.value)}
          />
        )}
        {kind === 'file' && isFileFit ? (
          <VaultShareNotice key={choices} file={file} place={place} onChange={setShare} />
        ) : null}
        {kind === 'file' && isFileFit ? <FileWarnings key={`check-${String(choices)}`} file={file} /> : null}
        {isJudged ? <SecretWarnings warnings={warnings} /> : null}
        <ValidNotice isKey={isValidKey} seeds={validSeeds} />
        {isFingerprint ? <ErrorText>{fault}</ErrorText> : null}
        {lacksLists === 'failed' && !(wasSent && isUnchecked) ? (
          <Text role="status" fw={600}>
            {t('seed.noList')}
          </Text>
        ) : null}
        {isSeed && isJudged ? (
          <SeedNotice
            check={check}
            isAsTyped={text.trim() === check.words.join(' ')}
            invites={invites.length}
            onPassphrase={
              passphrase === ''
                ? (seed, extra) => {
                    setText([seed, ...invites].join('\n'));
                    setPassphrase(extra);
                    setUnfolded(true);
                  }
                : undefined
            }
          />
        ) : null}
        {isSeed ? (
          <TextInput
            label={t('secret.whichWallet')}
            description={t('secret.whichWalletHint')}
            value={walletApp}
            maxLength={MAX_LABEL_LENGTH}
            autoComplete="off"
            onChange={(event) => setWalletApp(event.currentTarget.value)}
          />
        ) : null}
        <details className="ward-details" open={isUnfolded} onToggle={(event) => setUnfolded(event.currentTarget.open)}>
          <summary>{t(isSeed ? 'secret.moreForSeed' : 'secret.more')}</summary>
          <Stack gap="md">
            {isSeed ? (
              <div>
                <Textarea
                  label={t('secret.passphrase')}
                  description={t('secret.passphraseHint')}
                  autosize
                  {...AS_TYPED}
                  autoComplete="off"
                  value={passphrase}
                  onChange={(event) => setPassphrase(event.currentTarget.value)}
                />
                {hasHiddenSpace(passphrase) ? <ErrorText>{t('secret.passphraseSpace')}</ErrorText> : null}
              </div>
            ) : null}
            <TextInput
              label={t('secret.label')}
              description={t('secret.labelHint')}
              value={label}
              maxLength={MAX_LABEL_LENGTH}
              autoComplete="off"
              onChange={(event) => setLabel(event.currentTarget.value)}
            />
          </Stack>
        </details>
        {children}
        {mayContinueAnyway ? <Text fw={600}>{t('seed.asTyped')}</Text> : null}
        {wasSent && fault !== null && !isFingerprint ? <ErrorText>{fault}</ErrorText> : null}
        <BackAndNext
          onBack={onBack}
          next={next ?? (mayContinueAnyway || isUnanswered ? t('seed.anyway') : undefined)}
          loading={isLoading}
          disabled={kind === 'file' && isFileFit && share === null}
        />
      </Stack>
    </Form>
  );
}
