/** The plan: an owner's confidential contacts and instructions for guardians (docs/protocol/inheritance.md). */
import {
  concatBytes,
  CryptoError,
  decodeBase64url,
  encodeBase64url,
  fromUtf8,
  hkdfSha512,
  openAead,
  padToBlock,
  sealAead,
  SecretBytes,
  unpadBlock,
  utf8,
  type Rng,
  X_WING_KEM,
} from '@wardkeep/crypto/internal';
import { sealToEach, type NamedParcels, type ClaimParcel } from '../encryption/attached-parcels.js';
import { openSealed, sealTo, type SealContext, type OpeningKeys } from '../encryption/hpke-seal.js';
import { typedIdentity, typedText } from '../encryption/identity/typed-identity.js';
import { ProtocolError } from '../errors.js';
import { LIMITS } from '../limits.js';
import type { SealedConfig } from '../membership/config.js';
import { MAX_EXECUTORS } from '../statements/backups.js';
import type { ParsedStatement } from '../statements/envelope.js';
import { digestField, nonceField } from '../statements/fields.js';
import type { Body } from '../statements/registry.js';
import * as z from 'zod';
import { fromStoredMail, storedMailField, toStoredMail } from './stored-mail-address.js';

const KEY_BYTES = 32;
/** Maximum length of a plan's free-text fields, in characters. */
export const MAX_PLAN_TEXT_LENGTH = 1000;

/** A person's contact details. */
const reach = {
  /** Free text, such as a telephone number; may be empty. */
  contact: typedText(200),
  /** Address for automatic notifications. */
  mail: storedMailField.nullable(),
  /** Language of notifications, ISO 639-1. */
  language: z.string().regex(/^[a-z]{2}$/),
};

const plan = z.strictObject({
  owner: z.strictObject(reach),
  /** People who get every notification but have no right to the backup. */
  informed: z.array(z.strictObject({ name: typedText(200), ...reach })).max(8),
  executors: z
    .array(
      z.strictObject({
        /** The executor's digest in the policy. */
        digest: digestField,
        nonce: nonceField,
        identity: typedIdentity,
        ...reach,
      }),
    )
    .max(MAX_EXECUTORS),
  /** Facts that distinguish the owner from namesakes: birthplace, address, relatives. */
  facts: typedText(MAX_PLAN_TEXT_LENGTH),
  /** Instructions for guardians, such as whom to call first. */
  instruction: typedText(MAX_PLAN_TEXT_LENGTH),
});
/** A plan's plaintext. Unused fields are empty strings or lists. */
export type Plan = z.infer<typeof plan>;

function mapAddresses(content: Plan, convert: (address: string) => string): Plan {
  const of = <T extends Plan['owner']>(person: T): T => ({ ...person, mail: person.mail && convert(person.mail) });
  const { owner, informed, executors } = content;
  return { ...content, owner: of(owner), informed: informed.map(of), executors: executors.map(of) };
}

/** A plan with no content. */
export const EMPTY_PLAN: Plan = Object.freeze({
  owner: { contact: '', mail: null, language: 'en' },
  informed: [],
  executors: [],
  facts: '',
  instruction: '',
});

/** The context that a plan's encryption is bound to. */
export interface PlanContext {
  readonly config: SealedConfig;
  readonly backupId: string;
  /** The number of the policy that contains the plan. */
  readonly number: number;
  /** Owner key, base64url. */
  readonly ownerKey: string;
}

interface SealedPlan extends NamedParcels {
  readonly plan: NonNullable<Body<'policy'>['plan']>;
}

/**
 * Encrypts a plan under a content key, and seals that key to each guardian and to the owner.
 *
 * @param planKey - the backup's 32-byte plan key, which wraps the content key for the owner
 * @param contentKey - 32 bytes; random if omitted
 * @throws ProtocolError POLICY_INVALID when a text or list is too long
 */
export async function sealPlan(
  context: PlanContext,
  input: Plan,
  planKey: SecretBytes,
  rng: Rng,
  contentKey?: SecretBytes,
): Promise<SealedPlan> {
  const parsed = plan.safeParse(mapAddresses(input, toStoredMail));
  if (!parsed.success) {
    const issue = parsed.error.issues[0];
    throw new ProtocolError('POLICY_INVALID', `plan.${issue?.path.join('.') ?? ''}: ${issue?.message ?? 'malformed'}`);
  }
  const key = contentKey === undefined ? rng.bytes(KEY_BYTES) : Uint8Array.from(contentKey.reveal());
  const aad = aadOf(context);
  const content = sealAead(key, padToBlock(utf8(JSON.stringify(parsed.data)), LIMITS.identityPaddedBytes), aad, rng);
  const { parcels, parcelDigests } = await sealToEach(context.config, (recipient) =>
    sealTo(sealContext({ ...context.config, ...context, recipient }), key),
  );
  const keyForOwner = encodeBase64url(sealAead(planKey.reveal(), key, aad, rng));
  key.fill(0);
  return { plan: { content: encodeBase64url(content), keyForOwner }, parcels, parcelDigests };
}

/** Whether a plan's content key is sealed to any guardian with X25519 alone. The key is so short that the length tells. */
export const hasClassicalPlan = (parcels: readonly ClaimParcel[]): boolean =>
  parcels.some(({ sealed }) => decodeBase64url(sealed).length < X_WING_KEM.encBytes);

/**
 * Opens the content key that the owner sealed to a guardian.
 *
 * @param recipient - the guardian's sealing key in the policy's epoch, base64url
 * @param sealed - the guardian's parcel
 * @returns null if there is no plan, the parcel was erased, or the key does not open the plan; the policy's signer is
 *   untrusted
 */
export async function openPlanKey(
  policy: Body<'policy'>,
  recipient: string,
  keyPair: OpeningKeys,
  sealed: string | undefined,
): Promise<SecretBytes | null> {
  if (sealed === undefined) return null;
  const { federationId, epoch, backupId, number, signer } = policy;
  const context = sealContext({ federationId, epoch, backupId, number, ownerKey: signer.key, recipient });
  return openKey(policy, () => openSealed(context, keyPair, sealed));
}

/**
 * Reseals a plan's content key to a guardian that joined after the policy was signed.
 *
 * @param recipient - any sealing key of that guardian, base64url
 * @param key - from {@link openPlanKey} or {@link openPlanKeyCopy}
 */
export function copyPlanKey(policy: ParsedStatement<'policy'>, recipient: string, key: SecretBytes): Promise<string> {
  return sealTo(copyContext(policy, recipient), key.reveal());
}

/** Opens a copy from {@link copyPlanKey}. The copy is unauthenticated, so this is null unless it opens the plan. */
export function openPlanKeyCopy(
  policy: ParsedStatement<'policy'>,
  keyPair: OpeningKeys,
  sealed: string,
): Promise<SecretBytes | null> {
  return openKey(policy.body, () => openSealed(copyContext(policy, ''), [keyPair].flat(), sealed));
}

/** Decrypts an untrusted plan with its content key; null if it is absent or malformed, or the key is wrong. */
export function readPlan(policy: Body<'policy'>, key: SecretBytes): Plan | null {
  const { plan: sealed } = policy;
  if (sealed === null) return null;
  try {
    const padded = openAead(key.reveal(), decodeBase64url(sealed.content), aadOf(policy));
    const read = plan.safeParse(JSON.parse(fromUtf8(unpadBlock(padded, LIMITS.identityPaddedBytes))));
    return read.success ? mapAddresses(read.data, fromStoredMail) : null;
  } catch (error) {
    return nullIfInvalid(error);
  }
}

/** Like {@link readPlan}, for an owner who has the signer's plan key or the one in the bundle. */
export async function openOwnPlan(policy: Body<'policy'>, planKey: SecretBytes): Promise<Plan | null> {
  const key =
    (await openOwnContentKey(policy, planKey)) ?? deriveContentKey(planKey, { ...policy, ownerKey: policy.signer.key });
  const read = readPlan(policy, key);
  key.wipe();
  return read;
}

/** @returns the key that encrypts a policy's plan; null without a plan, or if `planKey` is not the signer's */
export async function openOwnContentKey(policy: Body<'policy'>, planKey: SecretBytes): Promise<SecretBytes | null> {
  const { plan: sealed } = policy;
  if (sealed === null) return null;
  return openKey(policy, () => openAead(planKey.reveal(), decodeBase64url(sealed.keyForOwner), aadOf(policy)));
}

/**
 * Derives the content key for a plan signed between a recovery and the backup's renewal. The bundle then still holds
 * the former owner's plan key, which is the only one that the next recovery would have.
 *
 * @param bundlePlanKey - the plan key in the bundle of the current version
 */
export function deriveContentKey(
  bundlePlanKey: SecretBytes,
  { backupId, number, ownerKey }: Omit<PlanContext, 'config'>,
): SecretBytes {
  const salt = utf8(`${backupId}/${number}/${ownerKey}`);
  return takeKey(hkdfSha512(bundlePlanKey.reveal(), salt, utf8('wardkeep/1/plan-content-key'), KEY_BYTES));
}

/** @returns null unless the key opens the plan */
async function openKey(
  policy: Body<'policy'>,
  open: () => Uint8Array | Promise<Uint8Array>,
): Promise<SecretBytes | null> {
  try {
    const key = takeKey(await open());
    if (readPlan(policy, key) !== null) return key;
    key.wipe();
    return null;
  } catch (error) {
    return nullIfInvalid(error);
  }
}

function takeKey(bytes: Uint8Array): SecretBytes {
  const key = SecretBytes.from(bytes);
  bytes.fill(0);
  return key;
}

/** Maps errors caused by untrusted data to null, and rethrows all others. */
function nullIfInvalid(error: unknown): null {
  if (error instanceof CryptoError || error instanceof SyntaxError) return null;
  throw error;
}

/** Associated data of a plan and of its wrapped content key. */
const aadOf = ({ backupId, number }: Pick<PlanContext, 'backupId' | 'number'>): Uint8Array =>
  concatBytes(utf8('wardkeep/1/plan\n'), utf8(`${backupId}/${String(number)}`));

function sealContext(about: {
  readonly federationId: string;
  readonly epoch: number;
  readonly backupId: string;
  readonly number: number;
  readonly ownerKey: string;
  readonly recipient: string;
}): SealContext {
  const { federationId, epoch, backupId, number, ownerKey: sender, recipient } = about;
  return { type: 'plan-key', federationId, epoch, sender, recipient, subject: `${backupId}/${number}` };
}

/** Names the owner as sender. The copying guardian is irrelevant, because the key is checked against the plan. */
function copyContext({ id, body }: ParsedStatement<'policy'>, recipient: string): SealContext {
  const { federationId, epoch, signer } = body;
  return { type: 'plan-key-copy', federationId, epoch, sender: signer.key, recipient, subject: id };
}
