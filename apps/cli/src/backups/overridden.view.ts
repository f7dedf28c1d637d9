import { formatTime } from '../terminal/time.js';

export const OVERRIDE_ADVICE =
  '  Call your guardians today: they can revoke the override. To pause a claim, use the link in its warning mail.';

export function overrideLines({ overriddenFrom }: { readonly overriddenFrom?: number }): string[] {
  if (overriddenFrom === undefined) return [];
  const from = formatTime(overriddenFrom);
  return [
    `  OVERRIDDEN from ${from}: guardians believe that this key is stolen. Do not rely on a veto.`,
    OVERRIDE_ADVICE,
  ];
}
