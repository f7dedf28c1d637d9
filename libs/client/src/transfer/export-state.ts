/** Exports the device state and imports it on another device. */
import { decodeLargeBase64url, discardBytes, encodeBase64url, fromUtf8, utf8 } from '@wardkeep/crypto/internal';
import {
  type ClientContext,
  InputError,
  encodeDeviceState,
  parseDeviceState,
  type DeviceState,
  readState,
} from '../core/index.js';
import {
  damagedExport,
  exportAttachments,
  importAttachments,
  type ImportedAttachments,
} from './exported-attachments.js';
import { previewImported, type ImportPreview } from './import/preview.js';
import { storeImported, type ImportContext } from './import/store-imported.js';
import { isSealedLength, newStateKey, openState, sealPadded, STATE_SALT_BYTES } from './sealed-state.js';

const PLAIN = 'wardkeep-state-plain:1:';
const SEALED = 'wardkeep-state:1:';
/** Associated data of an exported, passphrase-protected device state. */
const AAD = utf8('wardkeep/1/device-state');

/**
 * Exports the device state as one line of text, padded and encrypted with XChaCha20-Poly1305 under an Argon2id (RFC
 * 9106) key. The state contains owner keys, so anyone who can decrypt it can act as the owner.
 *
 * @example
 * ```ts
 * const text = await exportState(oldContext, passphrase);
 * await importState(newContext, text, { passphrase });
 * ```
 * @param passphrase - at least 8 characters; invisible ones and white space at its ends are ignored
 * @returns text made of letters, digits, `-`, `_` and `:`
 * @throws InputError PASSPHRASE_MISSING if the passphrase is too short
 */
export async function exportState(context: Pick<ClientContext, 'store' | 'rng'>, passphrase: string): Promise<string> {
  return exportPart(context, await readState(context), passphrase);
}

/** As {@link exportState}, for a part of the device's state. */
export async function exportPart(
  context: Pick<ClientContext, 'store' | 'rng'>,
  state: DeviceState,
  passphrase: string,
): Promise<string> {
  const { rng } = context;
  const { salt, key } = await newStateKey(passphrase, rng);
  try {
    const sealed = sealPadded(key, utf8(encodeDeviceState(state)), AAD, rng);
    const attachments = await exportAttachments(context, state, { key, rng });
    return `${SEALED}${encodeBase64url(salt)}:${encodeBase64url(sealed)}${attachments}`;
  } finally {
    key.fill(0);
  }
}

/** Exports the device state unencrypted, for storage that has its own encryption. The text contains owner keys. */
export async function exportPlainState(context: Pick<ClientContext, 'store'>): Promise<string> {
  const state = await readState(context);
  return `${PLAIN}${encodeBase64url(utf8(encodeDeviceState(state)))}${await exportAttachments(context, state, null)}`;
}

/**
 * Merges an exported state into this device's. Neither loses a key, item, claim or pending act, and an old export takes nothing
 * back. New backups keep using the device's key, unless it has no item with those guardians, or an imported key has taken one over.
 * Import only what the user has chosen herself: whoever made the text has its keys too. Keep the old copy until a `checkUp` `isHeard`.
 *
 * @example
 * ```ts
 * const { backups } = await importState(context, text, { passphrase });
 * ```
 * @param text - an encrypted or plain export. It may be wrapped or quoted, and an encrypted one may stand in a message
 * @param options - with `replace`, the export overwrites the device's state, whose keys are then lost
 * @throws InputError STATE_MALFORMED, STATE_UNSUPPORTED, PASSPHRASE_MISSING; PASSPHRASE_WRONG, also for altered text
 * @throws TooFewGuardiansError if the export has one of the device's items under another key, and guardians cannot say who holds it
 */
export async function importState(
  context: ImportContext,
  text: string,
  options: { readonly passphrase?: string; readonly replace?: boolean } = {},
): Promise<DeviceState> {
  return withExport(text, options.passphrase, (state, attachments) =>
    storeImported(context, state, { ...options, attachments }),
  );
}

/** Says what {@link importState} would bring, and stores nothing. It has the same errors, and FederationSplitError. */
export async function previewImport(
  context: ImportContext,
  text: string,
  options: { readonly passphrase?: string } = {},
): Promise<ImportPreview> {
  return withExport(text, options.passphrase, (state, attachments) => {
    for (const [, bytes] of attachments) discardBytes(bytes);
    return previewImported(context, state);
  });
}

async function withExport<T>(
  text: string,
  passphrase: string | undefined,
  use: (state: DeviceState, attachments: ImportedAttachments) => Promise<T>,
): Promise<T> {
  const { content, key, after } = await openExport(text, passphrase);
  try {
    const state = await parseDeviceState(fromUtf8(content));
    return await use(state, importAttachments(state, after, key));
  } finally {
    key?.fill(0);
  }
}

interface OpenExport {
  readonly content: Uint8Array;
  /** Null for a plain export. */
  readonly key: Uint8Array | null;
  /** The text after the state, which begins with its attachments. */
  readonly after: string;
}

/**
 * Mail and chat programs break an export into lines, quote them, and add words before and after. So the text is cut into
 * runs of an export's characters, and the ciphertext is tried up to the end of each run that gives it a possible length.
 */
async function openExport(text: string, passphrase: string | undefined): Promise<OpenExport> {
  const runs = text.match(/[\w:-]+/g) ?? [];
  const joined = runs.join('');
  if (joined.startsWith(PLAIN)) {
    const [state = ''] = joined.slice(PLAIN.length).split(':', 1);
    return { content: decode(state), key: null, after: joined.slice(PLAIN.length + state.length) };
  }
  if (!joined.includes(SEALED)) {
    throw new InputError('STATE_MALFORMED', `exported state must begin with ${SEALED} or ${PLAIN}`);
  }
  const saltAt = joined.indexOf(SEALED) + SEALED.length;
  const [salt = '', rest = ''] = joined.slice(saltAt).split(':', 2);
  const readings: Uint8Array[] = [];
  const restAt = saltAt + salt.length + 1;
  let end = -restAt;
  for (const run of runs) {
    end += run.length;
    // The colon of an attachment also ends the ciphertext.
    const length = Math.min(end, rest.length);
    if (isSealedLength(Math.floor((length * 3) / 4))) readings.push(...decodings(rest.slice(0, length)));
    if (end >= rest.length) break;
  }
  const saltBytes = decode(salt);
  if (saltBytes.length !== STATE_SALT_BYTES || readings.length === 0) throw damagedExport();
  if (passphrase === undefined) throw new InputError('PASSPHRASE_MISSING', 'exported state needs its passphrase');
  return { ...(await openState(readings, saltBytes, passphrase, AAD)), after: joined.slice(restAt + rest.length) };
}

/** The bytes of base64url text; nothing for other text. */
function decodings(text: string): Uint8Array[] {
  try {
    return [decodeLargeBase64url(text)];
  } catch {
    return [];
  }
}

function decode(text: string): Uint8Array {
  const [bytes] = decodings(text);
  if (bytes === undefined) throw damagedExport();
  return bytes;
}
