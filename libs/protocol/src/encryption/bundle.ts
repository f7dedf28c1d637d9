/** The bundle: a backup's plaintext, with the secrets and the data needed to enrol the next version. */
import {
  aeadOverhead,
  base64urlLength,
  base64urlPieces,
  consumeBytes,
  decodeBase64url,
  encodeBase64url,
  fromUtf8,
  padmeLength,
  SecretBytes,
  utf8,
  type Bytes,
} from '@wardkeep/crypto/internal';
import { ProtocolError } from '../errors.js';
import { LIMITS } from '../limits.js';
import { base64urlOf, base64urlUpTo, lineField, timestampField } from '../statements/fields.js';
import { parseLargeJson } from './large-json.js';
import { MEMORABLE_MAXIMUM_BYTES } from './memorable/normalize-memorable.js';
import * as z from 'zod';

/** One secret of the owner. */
export interface BackupSecret {
  /** A display name, such as "hardware wallet". */
  readonly label: string;
  /** A machine-readable type, such as "bip39", "vault-share", "nsec", "file" or "will". */
  readonly kind: string;
  readonly bytes: SecretBytes;
}

/** The plaintext of the payload C. */
export interface Bundle {
  readonly secrets: readonly BackupSecret[];
  /** The backup's own label. It is stored only if it differs from the first secret's. */
  readonly label?: string | undefined;
  /** The 32-byte key that opens the backup's plans. The owner key is left out, because heirs read the bundle too. */
  readonly planKey: SecretBytes;
  /** The inheritance path's normalised phrase, so that a recovered backup can be enrolled again; null if none. */
  readonly executorPhrase: SecretBytes | null;
  /** Milliseconds since 1970. */
  readonly createdAt: number;
}

/** Bound on the JSON around one secret: two 80-character labels, the plan key, the longest phrase and escapes. */
const BUNDLE_OVERHEAD_BYTES = 1024 + Math.ceil((MEMORABLE_MAXIMUM_BYTES * 4) / 3);

/** The bundle's format has no member for the backup's label, so the label is a last entry of this kind. */
const LABEL_ENTRY = { label: 'Backup name', kind: 'wardkeep-label' };
const MAX_ENTRIES = 64;
const labelField = lineField(80);

const KIND = /^[a-z][a-z0-9-]{0,31}$/;
const bundleSchema = z.strictObject({
  version: z.literal(1),
  secrets: z
    .array(
      z.strictObject({
        label: labelField,
        kind: z.string().regex(KIND, { error: 'must be 1 to 32 characters a-z, 0-9 and -' }),
        bytes: z.union([base64urlUpTo(LIMITS.payloadBytes), z.instanceof(Uint8Array)]),
      }),
    )
    .min(1)
    .max(MAX_ENTRIES),
  planKey: base64urlOf(32),
  executorPhrase: base64urlUpTo(MEMORABLE_MAXIMUM_BYTES).nullable(),
  createdAt: timestampField,
});

/** The largest single secret, in bytes, that fits a payload limit after base64url, JSON, Padmé and AEAD overhead. */
export function maxSecretBytes(payloadBytes: number): number {
  let [fits, tooMany] = [0, payloadBytes];
  while (tooMany - fits > 1) {
    const between = Math.floor((fits + tooMany) / 2);
    if (padmeLength(between + 1) + aeadOverhead <= payloadBytes) fits = between;
    else tooMany = between;
  }
  return Math.max(0, Math.floor(((fits - BUNDLE_OVERHEAD_BYTES) * 3) / 4));
}

/** A bundle that is checked and measured, but not yet written. */
export interface BundleEncoding {
  readonly length: number;
  /** @returns UTF-8 JSON; the caller wipes it */
  readonly write: () => Bytes;
}

/** Precedes each secret in the JSON. A quote inside a label is escaped, so no label contains this. */
const BEFORE_SECRET = '"bytes":"';

/**
 * Prepares a bundle's encoding. The secrets go straight into its bytes, and never into one string, which could not be freed.
 *
 * @throws ProtocolError BUNDLE_INVALID when a label, a kind or the number of secrets is out of bounds
 */
export function prepareBundle(bundle: Bundle): BundleEncoding {
  const outline = {
    version: 1,
    secrets: [...bundle.secrets.map(({ label, kind }) => ({ label, kind, bytes: '' })), ...labelEntries(bundle)],
    planKey: encodeBase64url(bundle.planKey.reveal()),
    executorPhrase: bundle.executorPhrase === null ? null : encodeBase64url(bundle.executorPhrase.reveal()),
    createdAt: bundle.createdAt,
  };
  const around = JSON.stringify(check(outline)).replaceAll(BEFORE_SECRET, '$&\n').split('\n');
  const secrets = bundle.secrets.map(({ bytes }) => bytes.reveal());
  const outlineBytes = consumeBytes(utf8(around.join('')), (bytes) => bytes.length);
  const length = secrets.reduce((sum, secret) => sum + base64urlLength(secret.length), outlineBytes);
  const write = (): Bytes => {
    const json = new Uint8Array(length);
    let at = 0;
    const append = (text: string): void =>
      consumeBytes(utf8(text), (bytes) => {
        json.set(bytes, at);
        at += bytes.length;
      });
    for (const [index, text] of around.entries()) {
      append(text);
      for (const piece of base64urlPieces(secrets[index] ?? new Uint8Array())) append(piece);
    }
    return json;
  };
  return { length, write };
}

/**
 * @returns UTF-8 JSON; the caller wipes it
 * @throws ProtocolError as {@link prepareBundle}
 */
export const encodeBundle = (bundle: Bundle): Bytes => prepareBundle(bundle).write();

function labelEntries({ label = '', secrets }: Bundle) {
  const [first] = secrets;
  if (first === undefined || label === '' || label === first.label || secrets.length >= MAX_ENTRIES) return [];
  if (!labelField.safeParse(label).success) throw new ProtocolError('BUNDLE_INVALID', 'bundle.label is malformed');
  return [{ ...LABEL_ENTRY, bytes: encodeBase64url(utf8(label)) }];
}

const bytesOf = (field: string | Uint8Array): Uint8Array =>
  typeof field === 'string' ? decodeBase64url(field) : field;

/** An entry that holds no valid label stays a secret. */
function findLabel(entries: z.infer<typeof bundleSchema>['secrets']): string | undefined {
  const last = entries.at(-1);
  if (entries.length < 2 || last?.kind !== LABEL_ENTRY.kind) return undefined;
  try {
    return labelField.parse(fromUtf8(bytesOf(last.bytes)));
  } catch {
    return undefined;
  }
}

/**
 * Parses a decrypted, unpadded payload.
 *
 * @throws ProtocolError BUNDLE_INVALID
 */
export function parseBundle(bytes: Uint8Array): Bundle {
  let raw: unknown;
  try {
    raw = parseLargeJson(bytes, (key) => key === 'bytes');
  } catch {
    throw new ProtocolError('BUNDLE_INVALID', 'bundle is not json in utf-8');
  }
  const { secrets: entries, planKey, executorPhrase, createdAt } = check(raw);
  const label = findLabel(entries);
  const secrets = label === undefined ? entries : entries.slice(0, -1);
  return {
    ...(label !== undefined && { label }),
    secrets: secrets.map((secret) => ({
      ...secret,
      bytes: consumeBytes(bytesOf(secret.bytes), (each) => SecretBytes.from(each)),
    })),
    planKey: SecretBytes.from(decodeBase64url(planKey)),
    executorPhrase: executorPhrase === null ? null : SecretBytes.from(decodeBase64url(executorPhrase)),
    createdAt,
  };
}

function check(value: unknown): z.infer<typeof bundleSchema> {
  const parsed = bundleSchema.safeParse(value);
  if (parsed.success) return parsed.data;
  // Report only the path and the rule, because zod's message may quote the secret.
  const issue = parsed.error.issues[0];
  const where = issue === undefined ? 'bundle' : ['bundle', ...issue.path.map(String)].join('.');
  throw new ProtocolError('BUNDLE_INVALID', `${where} is malformed (${issue?.code ?? 'unknown'})`);
}
