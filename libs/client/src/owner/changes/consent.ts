/** Ties an owner's consent to exactly the change that she was shown. */
import { canonicalizeSent, encodeBase64url, hmacSha256, SecretBytes, sha256, utf8 } from '@wardkeep/crypto/internal';
import { InputError, type ClientContext } from '../../core/index.js';
import type { ChangePreview, Difference } from './difference.js';

/** The owner's agreement to a preview. */
export interface Consent {
  /** From the preview. Optional if the change only adds or tightens. */
  readonly consent?: string | undefined;
}

/** A consent covers secrets and memorable information. Under a key that is never stored, even a logged one tests neither. */
let processKey: SecretBytes | undefined;

function toPlain(value: unknown): unknown {
  if (value instanceof SecretBytes) return toPlain(value.reveal());
  if (value instanceof Uint8Array) return encodeBase64url(sha256(value));
  if (Array.isArray(value)) return value.map(toPlain);
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([name, member]) => [name, toPlain(member)]));
}

/** @param change - what would be signed, and what it would replace */
export function consentTo({ rng }: ClientContext, change: object): string {
  processKey ??= SecretBytes.random(rng, 32);
  const message = utf8(canonicalizeSent([toPlain(change)]));
  const consent = encodeBase64url(hmacSha256(processKey.reveal(), message));
  message.fill(0);
  return consent;
}

export const needsConsent = (differences: readonly Difference[]): boolean =>
  differences.some(({ change }) => change !== 'added' && change !== 'tightened');

export const previewOf = (differences: readonly Difference[], consent: string): ChangePreview => ({
  differences,
  needsConsent: needsConsent(differences),
  consent,
});

export const notConfirmed = (): InputError =>
  new InputError('CHANGE_NOT_CONFIRMED', 'nothing was changed: preview the change and confirm its differences');
