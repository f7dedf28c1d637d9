/** Lists of words. Secret and public words differ in form, colour and caption, so that nobody reads a secret aloud. */
import { useTranslation } from 'react-i18next';
import { Icon, type IconName } from './icon.js';

interface WordsProps<Kind> {
  readonly words: readonly string[];
  /** Accessible name of the list. */
  readonly label: string;
  readonly kind: Kind;
}

const items = (words: readonly string[]): React.JSX.Element[] =>
  words.map((word, at) => <li key={`${String(at)}-${word}`}>{word}</li>);

/** Words under a lock: a secret phrase as running text, and a wallet seed or a passphrase as a numbered grid. */
export function SecretWords({ words, label, kind }: WordsProps<'seed' | 'phrase' | 'other'>): React.JSX.Element {
  const { t } = useTranslation('ui');
  return (
    <div className="ward-secret" data-kind={kind}>
      <p className="ward-words-caption">
        <Icon name="lock" size={18} />
        {t(`words.secret.${kind}`)}
      </p>
      <ol aria-label={label} translate="no">
        {items(words)}
      </ol>
    </div>
  );
}

const ICONS = { fingerprint: 'fingerprint', verification: 'speech', check: 'check' } satisfies Record<string, IconName>;

/** Unnumbered running text: a federation's fingerprint, a claim's verification words, or other words to compare. */
export function PublicWords({
  words,
  label,
  kind,
  caption,
}: WordsProps<keyof typeof ICONS> & { readonly caption?: string }): React.JSX.Element {
  const { t } = useTranslation('ui');
  return (
    <div className="ward-public" data-kind={kind}>
      <p className="ward-words-caption">
        <Icon name={ICONS[kind]} size={18} />
        {caption ?? t(`words.public.${kind}`)}
      </p>
      <ul aria-label={label} translate="no">
        {items(words)}
      </ul>
    </div>
  );
}
