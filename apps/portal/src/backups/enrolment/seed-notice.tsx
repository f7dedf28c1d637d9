import { Button, Stack, Text } from '@mantine/core';
import { isUnchecked, type SeedPhraseCheck } from '@wardkeep/client/internal';
import { SecretWords, Verbatim } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Folded } from './folded.js';

interface SeedNoticeProps {
  readonly check: SeedPhraseCheck;
  /** Whether the field holds exactly the words that will be saved. */
  readonly isAsTyped: boolean;
  /** The number of Fedimint invites beside the seed. */
  readonly invites: number;
  /** Moves the text after the seed to the passphrase field. Omit if that field is taken. */
  readonly onPassphrase?: ((seed: string, passphrase: string) => void) | undefined;
}

/** More would fill the screen for a seed from another word list. */
const MAX_NAMED_WORDS = 3;

/** Such a text may be no words at all, like a key in hexadecimal, of which the reader keeps only the letters. */
const isOfOtherKind = (check: SeedPhraseCheck): boolean =>
  check.status === 'unknown-words' && check.unknown.length > MAX_NAMED_WORDS;

/** From the first quotation mark to the last. Warnings quote words of the seed. */
const QUOTED = /[“«].*[”»]/s;

/** These verdicts quote a seed word or a passphrase, which a browser must not send to its translation service. */
const QUOTING: readonly SeedPhraseCheck['status'][] = ['extra', 'stray', 'unclear-start', 'unknown-words'];

function Verdict({ check }: { readonly check: SeedPhraseCheck }): React.JSX.Element | null {
  const { t } = useTranslation('later');
  const count = check.words.length;
  const warn = (text: string): React.JSX.Element => (
    <Text fw={600} style={{ overflowWrap: 'anywhere' }}>
      <Verbatim part={QUOTED.exec(text)?.[0] ?? ''} sentence={text} />
    </Text>
  );
  switch (check.status) {
    case 'empty':
      return null;
    case 'valid':
    case 'recognised':
      return (
        <Text fw={600} c="var(--mantine-color-ward-light-color)">
          {t(check.status === 'recognised' ? `seed.formats.${check.format}` : 'seed.valid')}
        </Text>
      );
    case 'wrong-count':
      if (isUnchecked(check)) return warn(t('seed.unchecked'));
      return <Text c="dimmed">{t('seed.wrongCount', { count })}</Text>;
    case 'ambiguous':
      return warn(t('seed.ambiguous'));
    case 'maybe-monero':
      return warn(t('seed.warnings.weak-checksum'));
    case 'wrong-share':
      return warn(t('seed.wrongShare'));
    case 'electrum':
      return warn(t('seed.warnings.maybe-electrum'));
    case 'extra':
      return warn(t('seed.extra', { count, text: check.extra }));
    case 'unclear-start':
      return warn(t('seed.unclearStart', { text: check.start }));
    case 'unclear-order':
      return warn(t('seed.unclearOrder'));
    case 'stray':
      return warn(t('seed.stray', { text: check.stray }));
    case 'too-long':
      return warn(t('seed.tooLong'));
    case 'wrong-checksum':
      return warn(t('seed.wrongChecksum'));
    case 'unknown-words': {
      if (isOfOtherKind(check)) return warn(t('seed.otherList'));
      const words = check.unknown.map(({ place, word }) => t('seed.word', { place, word })).join(', ');
      return warn(t('seed.unknownWords', { words }));
    }
  }
}

/** Confirms a key, or the seeds in a text that is saved as typed. */
export function ValidNotice({
  isKey,
  seeds,
}: {
  readonly isKey: boolean;
  readonly seeds: number;
}): React.JSX.Element | null {
  const { t } = useTranslation('later');
  return isKey || seeds > 0 ? (
    <Text role="status" fw={600} c="var(--mantine-color-ward-light-color)">
      {isKey ? t('seed.validKey') : t('seed.validSeeds', { count: seeds })}
    </Text>
  ) : null;
}

/** Shows a seed as it was read, and what may be wrong with it. */
export function SeedNotice(props: SeedNoticeProps): React.JSX.Element {
  const { check, invites, onPassphrase } = props;
  const { t } = useTranslation('later');
  const grid = <SecretWords kind="seed" words={check.words} label={t('seed.grid')} />;
  const isFolded = props.isAsTyped && check.status === 'valid';
  const passphrase = check.status === 'extra' ? check.passphrase : null;
  return (
    <Stack gap="sm">
      <div aria-live="polite" translate={QUOTING.includes(check.status) ? 'no' : undefined}>
        {check.heading === undefined ? null : <Text size="sm">{t('seed.heading', { text: check.heading })}</Text>}
        <Verdict check={check} />
      </div>
      {check.status === 'extra' && passphrase === null ? <Text>{t('seed.typePassphrase')}</Text> : null}
      {check.status === 'extra' && passphrase !== null && onPassphrase !== undefined ? (
        <div>
          <Button variant="light" onClick={() => onPassphrase(check.seed, passphrase)}>
            {t('seed.useAsPassphrase')}
          </Button>
        </div>
      ) : null}
      {isFolded ? <Folded title={t('seed.numbered')}>{grid}</Folded> : null}
      {isFolded || check.words.length === 0 || isOfOtherKind(check) ? null : grid}
      {invites === 0 ? null : <Text role="status">{t('seed.invites', { count: invites })}</Text>}
    </Stack>
  );
}
