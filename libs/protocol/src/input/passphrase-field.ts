/** The admin API's rule for new passphrases and passwords. */
import * as z from 'zod';
import { findPassphraseFault, normalizePassphrase } from './passphrase.js';

/** Schema of a passphrase that is being chosen. Invisible characters do not count towards its minimum length. */
export function newPassphraseField(minimum: number, maximum: number) {
  return z
    .string()
    .min(minimum, `must be at least ${minimum} characters`)
    .max(maximum)
    .superRefine((text, context) => {
      const isShort = normalizePassphrase(text).length < minimum;
      const fault = isShort ? `must be at least ${minimum} characters` : findPassphraseFault(text);
      if (fault !== null && text.length >= minimum) context.addIssue({ code: 'custom', message: fault });
    });
}
