/** Reads a Wardkeep invite from a Fedimint federation's meta, so that users scan only one invite. */
import { InputError } from '../core/index.js';

/** Fedimint's convention for third-party fields is `<app>:<field>`. */
const FIELD = 'wardkeep:invite';

/** The meta fields as a Fedimint client returns them. A value may be plain or JSON-encoded. */
export type FedimintMeta = Readonly<Record<string, unknown>>;

/**
 * Finds the Wardkeep invite in a Fedimint federation's meta. The author of the meta chooses the guardians, so pass only
 * consensus meta, never the file behind `meta_override_url`.
 *
 * @example
 * ```ts
 * const invite = findFedimintInvite(consensusMeta);
 * if (invite !== null) await join(context, invite);
 * ```
 * @returns the invite code; null if the meta has none
 * @throws InputError INPUT_INVALID if the field is not a string
 */
export function findFedimintInvite(meta: FedimintMeta): string | null {
  const value = Object.hasOwn(meta, FIELD) ? meta[FIELD] : null;
  if (value === null || value === undefined) return null;
  if (typeof value !== 'string') throw new InputError('INPUT_INVALID', `${FIELD} must be text, got ${typeof value}`);
  // An invite code has no character that JSON escapes.
  return value.trim().replace(/^"(.*)"$/s, '$1');
}

/**
 * Accepts an invite code or Fedimint meta.
 *
 * @throws InputError INPUT_INVALID if the meta has no invite
 */
export function inviteCodeOf(invite: string | FedimintMeta): string {
  const code = typeof invite === 'string' ? invite : findFedimintInvite(invite);
  if (code === null) throw new InputError('INPUT_INVALID', `meta must have a field ${FIELD}`);
  return code;
}
