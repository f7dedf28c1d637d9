import type { NotApprovedError } from '@wardkeep/client/internal';

export const UNMATCHED_STEP =
  'backups without memorable information exist under this name, and guardians have yet to match one to this claim. Ask each to do so, on the recovery kit, on the phone number or email address that was enrolled, or on knowing the member. They may be a namesake’s.';

/** Advice about backups that are locked by a name. */
export function findNameLockAdvice(code: string, extras: Readonly<Record<string, unknown>>): readonly string[] | null {
  if (code === 'GROUND_MISSING')
    return [
      'Nothing was changed. Give --mail, or --contact with a number such as +254712345678.',
      'Or rely on a kit: enrol or renew with --with-kit, and save it with wardkeep kit.',
    ];
  if (code === 'SEED_DOUBTED')
    return [
      'Recover it without --memorable-file, only to move its funds to a new wallet. Back that up with wardkeep enrol, then run: wardkeep answer moved --backup ID',
    ];
  const { hasUnmatched, heirs = [] } = (extras.standing ?? {}) as Partial<NotApprovedError['standing']>;
  return hasUnmatched === true && heirs.length === 0 ? [`Next: ${UNMATCHED_STEP}`] : null;
}
