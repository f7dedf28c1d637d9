import { Button, Group, Text } from '@mantine/core';
import type { BackupSecret } from '@wardkeep/protocol';
import { Hint, Icon, saveFile, SecretWords, SectionCard, useFormat } from '@wardkeep/ui';
import { useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';

/** How long a secret stays on the screen and in the clipboard. */
const SHOWN_MS = 60_000;
/** Larger secrets can only be downloaded. */
const SHOWN_BYTES = 100_000;

/** Kinds that are saved under their original file name. */
const FILES: ReadonlySet<string> = new Set(['file', 'vault-share']);

/** Returns null if the secret is too large to show or is not UTF-8. */
export function asText(secret: BackupSecret): string | null {
  if (secret.bytes.length > SHOWN_BYTES) return null;
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(secret.bytes.reveal());
  } catch {
    return null;
  }
}

export function useWipeOnUnmount(secrets: readonly BackupSecret[]): void {
  useEffect(() => () => secrets.forEach(({ bytes }) => bytes.wipe()), [secrets]);
}

export function SecretCard(props: {
  readonly secret: BackupSecret;
  /** Called when the secret is shown or copied, which does not prove that the user has stored it. */
  readonly onTaken: () => void;
  /** Called when the secret is saved to a file. */
  readonly onKept: () => void;
}): React.JSX.Element {
  const { secret, onTaken, onKept } = props;
  const { t } = useTranslation();
  const format = useFormat();
  const [shown, setShown] = useState<string | null>(null);
  const [isCopied, setCopied] = useState(false);
  const timers = useRef<ReturnType<typeof setTimeout>[]>([]);
  useEffect(() => {
    const running = timers.current;
    return () => running.forEach(clearTimeout);
  }, []);
  const later = (work: () => void): void => {
    timers.current.push(setTimeout(work, SHOWN_MS));
  };
  const isFile = FILES.has(secret.kind);
  const isText = !isFile && asText(secret) !== null;
  const show = (): void => {
    setShown(asText(secret));
    onTaken();
    later(() => setShown(null));
  };
  const copy = async (): Promise<void> => {
    const text = asText(secret);
    if (text === null) return;
    await navigator.clipboard.writeText(text);
    setCopied(true);
    onTaken();
    later(() => {
      setCopied(false);
      // Browsers reject this while the page is not focused. The page tells the user to clear the clipboard too.
      navigator.clipboard.writeText('').catch(() => undefined);
    });
  };
  const download = (): void => {
    const name = isFile ? secret.label : `${secret.label}.txt`;
    saveFile(name, 'application/octet-stream', new Uint8Array(secret.bytes.reveal()));
    onKept();
  };
  return (
    <SectionCard title={secret.label} text={format.bytes(secret.bytes.length)}>
      {shown === null ? null : (
        <>
          {secret.kind === 'bip39' ? (
            <SecretWords kind="seed" words={shown.trim().split(/\s+/u)} label={secret.label} />
          ) : (
            <pre className="portal-secret" translate="no" tabIndex={0} aria-label={secret.label}>
              {shown}
            </pre>
          )}
          <Hint>{t('recovered.hidesItself')}</Hint>
        </>
      )}
      <Group gap="sm">
        {isText ? (
          <Button leftSection={<Icon name="eye" />} onClick={() => (shown === null ? show() : setShown(null))}>
            {t(shown === null ? 'recovered.show' : 'recovered.hide')}
          </Button>
        ) : null}
        <Button leftSection={<Icon name="download" />} onClick={download}>
          {t('recovered.download')}
        </Button>
        {isText ? (
          <Button variant="light" leftSection={<Icon name="copy" />} onClick={() => void copy()}>
            {t('recovered.copy')}
          </Button>
        ) : null}
      </Group>
      <Text size="sm" role="status">
        {isCopied ? t('recovered.copied') : ''}
      </Text>
    </SectionCard>
  );
}
