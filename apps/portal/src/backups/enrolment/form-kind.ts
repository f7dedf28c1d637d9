import type { BackupOverview } from '@wardkeep/client/browser';
import { SEED_KINDS } from '@wardkeep/client/internal';

/** The forms in which a secret is entered. */
export const FORM_KINDS = ['bip39', 'file', 'note'] as const;
export type FormKind = (typeof FORM_KINDS)[number];

/** The form that takes an item's secret again. A will that a recovery took over unopened is most likely a file. */
export function formKindOf({ secretKind, isWill }: Pick<BackupOverview, 'secretKind' | 'isWill'>): FormKind {
  if (secretKind === undefined) return isWill ? 'file' : 'bip39';
  if (SEED_KINDS.includes(secretKind)) return 'bip39';
  return secretKind === 'note' ? 'note' : 'file';
}
