import { formatTime } from '../terminal/time.js';

export const OVERRIDE_ADVICE =
  '  Call your guardians today: they can revoke the override. To pause a claim, use the link in its warning mail.';

/** The ways on for a folder whose key is reported stolen. */
export const REPORTED_KEY_ADVICE = [
  'If the key was never stolen, call your guardians today, and ask them to revoke the report.',
  'If you have recovered on a new device, use that device or a copy of its state folder: --state DIR',
  'To save a secret from this folder under a new key, which is a separate owner: wardkeep enrol --new-key',
];

export function overrideLines({ overriddenFrom }: { readonly overriddenFrom?: number }): string[] {
  if (overriddenFrom === undefined) return [];
  const from = formatTime(overriddenFrom);
  return [
    `  OVERRIDDEN from ${from}: guardians believe that this key is stolen, and may refuse its changes already. Do not rely on a veto.`,
    OVERRIDE_ADVICE,
    ...REPORTED_KEY_ADVICE.slice(1).map((line) => `  ${line}`),
  ];
}
