/** Builds the statement by which a recovery takes over a will. */
import { encodeBase64url, type SigningKey } from '@wardkeep/crypto/internal';
import type { SealedConfig } from '../membership/config.js';
import { commonFields, signStatement, type ParsedStatement } from '../statements/envelope.js';
import { signingKeyField } from '../statements/fields.js';
import type { Body } from '../statements/registry.js';

/** The new key signs too, so that nobody can hand a will to another person's key. `now` is in milliseconds since 1970. */
export function buildWillOwnerKey(
  { claimId, backupId, manifestId }: Pick<Body<'will-owner-key'>, 'claimId' | 'backupId' | 'manifestId'>,
  config: SealedConfig,
  { session, newOwner }: { readonly session: SigningKey; readonly newOwner: SigningKey },
  now: number,
): ParsedStatement<'will-owner-key'> {
  const body = {
    claimId,
    backupId,
    manifestId,
    newOwnerKey: signingKeyField.parse(encodeBase64url(newOwner.publicKey)),
  };
  return signStatement<'will-owner-key'>(
    { type: 'will-owner-key', ...commonFields(config, 'claimant', session, now), ...body },
    session,
    newOwner,
  );
}
