/** Prepares the executors of an inheritance policy. */
import { cryptoReady, decodeBase64url, encodeBase64url } from '@wardkeep/crypto/internal';
import {
  identityDigest,
  type CanonicalIdentity,
  identityInputOf,
  lookupId,
  normalizeIdentity,
  plainIdentity,
  plainText,
  requireWholeName,
  type FederationId,
  type IdentityInput,
  type InheritancePolicy,
  type Plan,
} from '@wardkeep/protocol/internal';
import { openFederation, type ClientContext } from '../core/index.js';
import { mayBeSamePerson } from './life-events/same-person.js';

/** A person whom the owner names as executor. */
export interface ExecutorInput {
  /** The executor's identity, as written in their identity document. */
  readonly identity: IdentityInput;
  /** Contact details for the guardians, such as a telephone number. */
  readonly contact?: string | undefined;
  /** Address for automatic notifications. */
  readonly mail?: string | null | undefined;
  /** The language of notifications, ISO 639-1. Defaults to English. */
  readonly language?: string | undefined;
  /** Set if the executor is also a guardian of the federation. */
  readonly guardianIndex?: number | undefined;
}

/** The executors as digests for the policy (`named`), and in full for the plan that only guardians read (`told`). */
export interface NamedExecutors {
  readonly named: InheritancePolicy['executors'];
  readonly told: Plan['executors'];
}

/**
 * Computes the policy and plan entries for a list of executors, with one Argon2id call per new executor. Makes no
 * request, unless a new name is in a script that needs the guardians' support.
 *
 * @example
 * ```ts
 * const { named, told } = await nameExecutors(context, [{ identity: sister, mail: 'eva@example.org' }]);
 * const inheritance = { phrase, policy: { ...DEFAULT_INHERITANCE, executors: named } };
 * await enrol(context, { identity, memorable, secrets, inheritance, plan: { ...EMPTY_PLAN, executors: told } });
 * ```
 * @param before - the previous plan; an executor who stays keeps the same digest, which avoids the waiting period of a
 *   looser policy. A new executor does not get the address or contact text of one who leaves
 * @throws ProtocolError as `normalizeIdentity`, and as `requireWholeName` for a new executor
 */
export async function nameExecutors(
  context: ClientContext,
  executors: readonly ExecutorInput[],
  { federationId, before }: { readonly federationId?: FederationId; readonly before?: Plan | null } = {},
): Promise<NamedExecutors> {
  await cryptoReady();
  const federation = await openFederation(context, federationId);
  const now = context.clock.now();
  const canonicalOf = (identity: IdentityInput): CanonicalIdentity => normalizeIdentity(identity, now).canonical;
  const known = new Map((before?.executors ?? []).map((each) => [canonicalOf(identityInputOf(each.identity)), each]));
  const staying = new Set(executors.map(({ identity }) => canonicalOf(identity)));
  const leaving = [...known].flatMap(([canonical, each]) => (staying.has(canonical) ? [] : each));
  const told: Plan['executors'] = [];
  for (const { identity, contact = '', mail = null, language = 'en' } of executors) {
    const canonical = canonicalOf(identity);
    if (!known.has(canonical)) requireWholeName(identity);
    const { digest, nonce } = known.get(canonical) ?? (await digestOf(canonical));
    // If Ben's entry is edited into Carl's and keeps its address, Ben learns of her death and Carl does not.
    const replaced = known.has(canonical)
      ? []
      : leaving.filter((each) => !mayBeSamePerson(identityInputOf(each.identity), identity, now));
    told.push({
      digest,
      nonce,
      identity: plainIdentity(identity),
      contact: replaced.some((each) => each.contact === plainText(contact)) ? '' : plainText(contact),
      mail: replaced.some((each) => each.mail?.toLowerCase() === mail?.toLowerCase()) ? null : mail,
      language,
    });
  }
  const named = executors.map(({ guardianIndex }, at) => ({
    digest: told[at]?.digest ?? '',
    ...(guardianIndex === undefined ? {} : { guardianIndex }),
  }));
  return { named, told };

  async function digestOf(canonical: CanonicalIdentity): Promise<{ readonly digest: string; readonly nonce: string }> {
    const found = await lookupId(canonical, decodeBase64url(federation.federationId));
    const nonce = context.rng.bytes(32);
    const digest = encodeBase64url(identityDigest(found, nonce));
    found.fill(0);
    return { digest, nonce: encodeBase64url(nonce) };
  }
}
