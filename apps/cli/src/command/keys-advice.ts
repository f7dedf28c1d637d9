import { haveOtherKeys, type GuardianOutcome } from '@wardkeep/client/internal';
import { REPORTED_KEY_ADVICE } from '../backups/overridden.view.js';

/** A device never returns to an earlier epoch, so only a new folder works with guardians that have forgotten a reshare. */
const FORGOTTEN_RESHARE_ADVICE = [
  'This folder cannot see claims. To stop one, take the link to your backups from its warning email: wardkeep veto "LINK". Any guardian can pause one.',
  'Call a guardian you know today, and ask whether they restored their nodes from files older than their last reshare.',
  'If so, a claim that you stopped may be running again. Have them reject every claim on you that is not yours.',
  'Then keep this folder, and open a new claim from an empty one, with an invite from that guardian: wardkeep claim open INVITE --state DIR',
  'Backups and changes made after those files are gone: ask for the date of the files, and repeat what you did later.',
];
const OTHER_KEYS_ADVICE = [
  'The guardians respond with keys that this device does not accept. Try again in a few minutes. If that does not help:',
  ...FORGOTTEN_RESHARE_ADVICE,
];
const SPLIT_ADVICE = [
  ...FORGOTTEN_RESHARE_ADVICE,
  'If there was no restore, the guardians must first settle which config is valid.',
];

/** Advice for a device that cannot follow its guardians, or whose key they refuse. */
export function findKeysAdvice(
  code: string,
  { guardians = [] }: Readonly<Record<string, unknown>>,
): readonly string[] | null {
  if (code === 'OWNER_KEY_OVERRIDDEN')
    return ['Nothing was changed: the key in this folder is reported stolen.', ...REPORTED_KEY_ADVICE];
  if (code === 'FEDERATION_SPLIT') return SPLIT_ADVICE;
  const isUnanswered = code === 'CLAIMS_UNKNOWN' || code === 'TOO_FEW_GUARDIANS';
  return isUnanswered && haveOtherKeys(guardians as GuardianOutcome[]) ? OTHER_KEYS_ADVICE : null;
}
