/** Statements signed with the keys that a test holds. */
import { encodeBase64url, type SigningKey } from '@wardkeep/crypto/internal';
import { signStatement, type Body, type ParsedStatement, type StatementType } from '@wardkeep/protocol/internal';
import { guardianAt, type TestFederation } from './federation.js';

/** The common fields, which {@link signAsGuardian} and the other signers fill in. */
type Filled = 'type' | 'version' | 'federationId' | 'epoch' | 'signer' | 'issuedAt' | 'generation';

/** A statement's own fields. Any common one may be given too, to make it wrong on purpose. */
type OwnFields<T extends StatementType> = Omit<Body<T>, Filled> & Readonly<Partial<Record<Filled, unknown>>>;

type TypesOf<R extends string> = {
  [T in StatementType]: Body<T>['signer']['role'] extends R ? T : never;
}[StatementType];
/** Types that guardians sign. */
export type GuardianType = TypesOf<'guardian'>;
/** Types that owner keys sign. */
export type OwnerType = TypesOf<'owner'>;
/** Types that session keys sign. */
type ClaimantType = TypesOf<'claimant'>;

/** Signs a statement as a guardian of a test federation, with the key of its newest generation. */
export function signAsGuardian<T extends GuardianType>(
  federation: TestFederation,
  index: number,
  type: T,
  fields: OwnFields<T>,
): ParsedStatement<T> {
  const { signing, generation } = guardianAt(federation, index);
  const signer = { role: 'guardian', index, key: encodeBase64url(signing.publicKey) };
  return sign(federation, type, { signer, generation, ...fields }, [signing]);
}

/** Signs a statement as an owner. */
export function signAsOwner<T extends OwnerType>(
  federation: TestFederation,
  key: SigningKey,
  type: T,
  fields: OwnFields<T>,
): ParsedStatement<T> {
  return sign(federation, type, { signer: { role: 'owner', key: encodeBase64url(key.publicKey) }, ...fields }, [key]);
}

/**
 * Signs a statement as a claimant.
 *
 * @param keys - the session key, then cosigners such as the claim key
 */
export function signAsClaimant<T extends ClaimantType>(
  federation: TestFederation,
  keys: readonly [SigningKey, ...SigningKey[]],
  type: T,
  fields: OwnFields<T>,
): ParsedStatement<T> {
  const signer = { role: 'claimant', key: encodeBase64url(keys[0].publicKey) };
  return sign(federation, type, { signer, ...fields }, keys);
}

function sign<T extends StatementType>(
  federation: TestFederation,
  type: T,
  fields: object,
  keys: readonly SigningKey[],
): ParsedStatement<T> {
  const { federationId, epoch } = federation.config;
  const body = { type, version: 1, federationId, epoch, issuedAt: federation.now, ...fields };
  return signStatement(body as unknown as Body<T>, ...keys);
}
