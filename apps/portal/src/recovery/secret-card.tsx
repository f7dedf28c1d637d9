import { Button, Group, Text } from '@mantine/core';
import { WALLET_APP_KIND } from '@wardkeep/client/internal';
import { type BackupSecret, FEDIMINT_WALLET_KIND, findFedimintWallet } from '@wardkeep/protocol/internal';
import { Hint, Icon, SecretWords, SectionCard, useFormat, useSaving } from '@wardkeep/ui';
import { useEffect, useMemo, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { FedimintAdvice, FedimintInvites, FedimintWithoutApp } from './fedimint-wallet.js';
import { asText, fileNameOf, hasHiddenSpace, isFile, seedWordsOf } from './secret-display.js';

export { asText };

/** How long a secret stays in the clipboard. On the screen it has no limit: copying a seed by hand takes minutes. */
const COPIED_MS = 60_000;
/** Anything longer is not a name, whatever its kind says. */
const MAX_APP_NAME_BYTES = 320;

/** Kinds that need a note on how to use them. */
const EXPLAINED: ReadonlySet<string> = new Set(['bip39-passphrase', 'seed']);

export function useWipeOnUnmount(secrets: readonly BackupSecret[]): void {
  useEffect(() => () => secrets.forEach(({ bytes }) => bytes.wipe()), [secrets]);
}

interface SecretCardProps {
  readonly secret: BackupSecret;
  /** Defaults to the secret's label. */
  readonly title?: string;
  /** Called when the secret is shown, copied or downloaded, which does not prove that the user has stored it. */
  readonly onTaken: () => void;
  /** Called when the user confirms having the file. */
  readonly onKept: () => void;
}

export function SecretCard(props: SecretCardProps): React.JSX.Element {
  const isAppName = props.secret.kind === WALLET_APP_KIND && props.secret.bytes.length <= MAX_APP_NAME_BYTES;
  return isAppName ? <WalletAppCard {...props} /> : <HiddenCard {...props} />;
}

/** The app's name is shown at once, and nobody has to save it before leaving. */
function WalletAppCard({ secret, onKept }: SecretCardProps): React.JSX.Element {
  const { t } = useTranslation();
  const [name] = useState(() => asText(secret));
  const keep = useRef(onKept);
  useEffect(() => keep.current(), []);
  return (
    <SectionCard title={t('recovered.walletApp')}>
      <Text fw={650} size="lg" translate="no" style={{ overflowWrap: 'anywhere' }}>
        {name}
      </Text>
    </SectionCard>
  );
}

function HiddenCard(props: SecretCardProps): React.JSX.Element {
  const { secret, onTaken, onKept } = props;
  const { t } = useTranslation();
  const saving = useSaving();
  const format = useFormat();
  const [shown, setShown] = useState<string | null>(null);
  const [copying, setCopying] = useState<'copied' | 'notCopied' | null>(null);
  const timers = useRef<ReturnType<typeof setTimeout>[]>([]);
  useEffect(() => {
    const running = timers.current;
    return () => running.forEach(clearTimeout);
  }, []);
  const words = shown === null ? null : seedWordsOf(secret.kind, shown);
  const isFedimint = secret.kind === FEDIMINT_WALLET_KIND;
  const wallet = useMemo(() => (isFedimint ? findFedimintWallet(secret.bytes.reveal()) : null), [isFedimint, secret]);
  const isText = !isFile(secret) && asText(secret) !== null;
  const show = (): void => {
    setShown(asText(secret));
    onTaken();
  };
  const copy = async (): Promise<void> => {
    const text = asText(secret);
    if (text === null) return;
    try {
      await navigator.clipboard.writeText(text);
    } catch {
      setCopying('notCopied');
      return;
    }
    setCopying('copied');
    onTaken();
    const clear = (): void => {
      setCopying(null);
      // Browsers reject this while the page is not focused. The page tells the user to clear the clipboard too.
      navigator.clipboard.writeText('').catch(() => undefined);
    };
    timers.current.push(setTimeout(clear, COPIED_MS));
  };
  const download = (): void => {
    const name = fileNameOf(secret);
    // Browsers share only known types, but would add the type's extension to any other name.
    const type = name.endsWith('.txt') ? 'text/plain' : 'application/octet-stream';
    saving.download({
      name,
      type,
      content: new Uint8Array(secret.bytes.reveal()),
      isSecret: true,
      onConfirmed: onKept,
    });
    onTaken();
  };
  return (
    <SectionCard title={props.title ?? secret.label} text={isText ? undefined : format.bytes(secret.bytes.length)}>
      {props.title?.endsWith(secret.label) === false ? (
        <Text size="sm" translate="no" style={{ overflowWrap: 'anywhere' }}>
          {secret.label}
        </Text>
      ) : null}
      {EXPLAINED.has(secret.kind) ? <Text size="sm">{t(`recovered.kinds.${secret.kind}`)}</Text> : null}
      {isFedimint ? <FedimintAdvice wallet={wallet} /> : null}
      {shown === null ? null : (
        <>
          {words !== null ? (
            <SecretWords kind="seed" words={words} label={secret.label} />
          ) : (
            <pre className="portal-secret" translate="no" tabIndex={0} aria-label={secret.label}>
              {shown}
            </pre>
          )}
          {secret.kind === 'bip39-passphrase' && hasHiddenSpace(shown) ? (
            <Text size="sm" fw={600}>
              {t('recovered.spaces')}
            </Text>
          ) : null}
          <Hint>{t('recovered.staysShown')}</Hint>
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
      {saving.notice}
      <Text size="sm" role="status">
        {copying === null ? '' : t(copying === 'copied' ? 'recovered.copied' : 'recovered.notCopied')}
      </Text>
      {wallet === null ? null : (
        <div>
          <FedimintInvites invites={wallet.invites} />
          <FedimintWithoutApp />
        </div>
      )}
    </SectionCard>
  );
}
