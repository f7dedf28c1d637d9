import { WALLET_APP_KIND, withExtension, type SecretToEnrol, type VaultShareConflict } from '@wardkeep/client/internal';
import type { SecretBytes } from '@wardkeep/crypto/internal';
import {
  FEDIMINT_WALLET_KIND,
  hasFedimintWalletTitle,
  normalizeMemorableText,
  foldFurtherMarks,
} from '@wardkeep/protocol/internal';

export interface DraftSecret {
  /** `bip39` is a checked seed in its standard form; `seed` is any other seed or key. */
  readonly kind: 'bip39' | 'seed' | 'file' | 'note';
  readonly label: string;
  readonly bytes: SecretBytes;
  /** The seed passphrase, exactly as typed. */
  readonly passphrase?: { readonly label: string; readonly bytes: SecretBytes } | undefined;
  /** The name of the app that restores the seed. */
  readonly walletApp?: DraftSecret['passphrase'];
  /** The Fedimint invites that were typed with the seed, one per line. */
  readonly invites?: DraftSecret['passphrase'];
  readonly fileName?: string | undefined;
  /** Password of a vault share, used only to inspect it. */
  readonly password?: string | undefined;
  readonly despite?: readonly VaultShareConflict[] | undefined;
}

/** The passphrase is a secret of its own, so that every release shows it unchanged and apart from the words. */
export function secretsOf({
  kind,
  label,
  bytes,
  passphrase,
  walletApp,
  invites,
  fileName,
  password,
}: DraftSecret): SecretToEnrol[] {
  // A renewal asks for the secret again, and gets a Fedimint wallet as a saved file or as pasted text.
  const isFedimint = hasFedimintWalletTitle(bytes.reveal());
  const secret = {
    kind: isFedimint ? FEDIMINT_WALLET_KIND : kind,
    label: fileName === undefined || isFedimint ? label : withExtension(label, fileName),
    bytes,
    fileName,
    password,
  };
  return [
    secret,
    ...(passphrase === undefined ? [] : [{ kind: 'bip39-passphrase', ...passphrase }]),
    ...(walletApp === undefined ? [] : [{ kind: WALLET_APP_KIND, ...walletApp }]),
    ...(invites === undefined ? [] : [{ kind: 'note', ...invites }]),
  ];
}

const partsOf = (secret: DraftSecret | null): SecretBytes[] =>
  [secret, secret?.passphrase, secret?.walletApp, secret?.invites].flatMap((part) => part?.bytes ?? []);

export function sizeOf(secret: DraftSecret | null): number {
  return partsOf(secret).reduce((sum, bytes) => sum + bytes.length, 0);
}

export function wipeSecret(secret: DraftSecret | null): void {
  for (const bytes of partsOf(secret)) bytes.wipe();
}

export function isSameMemorable(first: string, second: string): boolean {
  try {
    return foldFurtherMarks(normalizeMemorableText(first)) === foldFurtherMarks(normalizeMemorableText(second));
  } catch {
    return false;
  }
}
