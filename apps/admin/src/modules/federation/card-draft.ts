import { useLocalStorage } from '@mantine/hooks';
import { type CardBundle, parseCardBundle } from '@wardkeep/protocol/internal';
import { isEarlyCardBundle } from '@wardkeep/protocol/internal/early-format';

/** A guardian card that this browser has verified. */
export interface TakenCard {
  readonly text: string;
  readonly bundle: CardBundle;
}

export type CardFault =
  | 'CARD_OWN'
  | 'CARD_MEMBER'
  | 'CARD_TWICE'
  | 'CARD_IS_INVITE'
  | 'CARD_INVALID'
  | 'NODE_EARLY_FORMAT';

function read(text: string): TakenCard | null {
  try {
    return { text, bundle: parseCardBundle(text) };
  } catch {
    return null;
  }
}

const keyOf = (card: TakenCard): string => card.bundle.card.body.signer.key;
const timeOf = (card: TakenCard): number => card.bundle.announcement.body.issuedAt;

interface CardDraftOptions {
  /** Signing keys of current members, whose cards are rejected. */
  readonly members?: readonly string[];
  /** The `localStorage` key. */
  readonly key?: string;
}

/** Collects other guardians' cards in `localStorage`, so that they survive a closed tab. */
export function useCardDraft(
  ownKey: string,
  { members = [], key = 'wardkeep-founding-cards' }: CardDraftOptions = {},
): {
  readonly cards: readonly TakenCard[];
  /** Returns the reason for rejecting the card, or null. */
  readonly add: (text: string) => CardFault | null;
  readonly remove: (card: TakenCard) => void;
  readonly clear: () => void;
} {
  const [texts, setTexts] = useLocalStorage<string[]>({
    key,
    defaultValue: [],
    getInitialValueInEffect: false,
  });
  const cards = texts.map(read).filter((card) => card !== null);
  const add = (text: string): CardFault | null => {
    if (/^wk1/i.test(text)) return 'CARD_IS_INVITE';
    const card = read(text);
    if (card === null) return isEarlyCardBundle(text) ? 'NODE_EARLY_FORMAT' : 'CARD_INVALID';
    if (keyOf(card) === ownKey) return 'CARD_OWN';
    if (members.includes(keyOf(card))) return 'CARD_MEMBER';
    const known = cards.find((one) => keyOf(one) === keyOf(card));
    if (known !== undefined && timeOf(known) >= timeOf(card)) return 'CARD_TWICE';
    // A newer card of the same node corrects its name or address.
    setTexts(known === undefined ? [...texts, text] : texts.map((each) => (each === known.text ? text : each)));
    return null;
  };
  return {
    cards,
    add,
    remove: (card) => setTexts(texts.filter((text) => text !== card.text)),
    clear: () => setTexts([]),
  };
}
