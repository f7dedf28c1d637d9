/** Exports the device state and imports it on another device. */
import { decodeBase64url, encodeBase64url, fromUtf8, utf8 } from '@wardkeep/crypto/internal';
import {
  type ClientContext,
  InputError,
  encodeDeviceState,
  parseDeviceState,
  type DeviceState,
  readState,
} from '../core/index.js';
import { previewImported, type ImportPreview } from './import/preview.js';
import { storeImported, type ImportContext } from './import/store-imported.js';
import { isSealedLength, openState, sealState, STATE_SALT_BYTES } from './sealed-state.js';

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
  const content = utf8(encodeDeviceState(await readState(context)));
  const { salt, sealed } = await sealState(content, passphrase, AAD, context.rng);
  return `${SEALED}${encodeBase64url(salt)}:${encodeBase64url(sealed)}`;
}

/** Exports the device state unencrypted, for storage that has its own encryption. The text contains owner keys. */
export async function exportPlainState(context: Pick<ClientContext, 'store'>): Promise<string> {
  return `${PLAIN}${encodeBase64url(utf8(encodeDeviceState(await readState(context))))}`;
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
  return storeImported(context, await parseDeviceState(await openExport(text, options.passphrase)), options);
}

/** Says what {@link importState} would bring, and stores nothing. It has the same errors, and FederationSplitError. */
export async function previewImport(
  context: ImportContext,
  text: string,
  options: { readonly passphrase?: string } = {},
): Promise<ImportPreview> {
  return previewImported(context, await parseDeviceState(await openExport(text, options.passphrase)));
}

/**
 * Mail and chat programs break an export into lines, quote them, and add words before and after. So the text is cut into
 * runs of an export's characters, and the ciphertext is tried up to the end of each run that gives it a possible length.
 */
async function openExport(text: string, passphrase: string | undefined): Promise<string> {
  const runs = text.match(/[\w:-]+/g) ?? [];
  const joined = runs.join('');
  if (joined.startsWith(PLAIN)) return fromUtf8(decode(joined.slice(PLAIN.length)));
  if (!joined.includes(SEALED)) {
    throw new InputError('STATE_MALFORMED', `exported state must begin with ${SEALED} or ${PLAIN}`);
  }
  const saltAt = joined.indexOf(SEALED) + SEALED.length;
  const [salt = '', rest = ''] = joined.slice(saltAt).split(':', 2);
  const readings: Uint8Array[] = [];
  let length = -(saltAt + salt.length + 1);
  for (const run of runs) {
    length += run.length;
    if (length > rest.length) break;
    if (isSealedLength(Math.floor((length * 3) / 4))) readings.push(...decodings(rest.slice(0, length)));
  }
  const saltBytes = decode(salt);
  if (saltBytes.length !== STATE_SALT_BYTES || readings.length === 0) throw damaged();
  if (passphrase === undefined) throw new InputError('PASSPHRASE_MISSING', 'exported state needs its passphrase');
  return fromUtf8(await openState(readings, saltBytes, passphrase, AAD));
}

const damaged = (): InputError => new InputError('STATE_MALFORMED', 'exported state is truncated or damaged');

/** The bytes of base64url text; nothing for other text. */
function decodings(text: string): Uint8Array[] {
  try {
    return [decodeBase64url(text)];
  } catch {
    return [];
  }
}

function decode(text: string): Uint8Array {
  const [bytes] = decodings(text);
  if (bytes === undefined) throw damaged();
  return bytes;
}
