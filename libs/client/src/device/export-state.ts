/** Exports the device state and imports it on another device. */
import {
  argon2id,
  decodeBase64url,
  encodeBase64url,
  fromUtf8,
  openAead,
  padPadme,
  sealAead,
  unpadPadme,
  utf8,
} from '@wardkeep/crypto/internal';
import { KDF_FLOOR, normalizePassphrase, passphraseForms, canNormalize, TOO_NEW } from '@wardkeep/protocol/internal';
import {
  type ClientContext,
  InputError,
  encodeDeviceState,
  parseDeviceState,
  type DeviceState,
  changeState,
  readState,
} from '../core/index.js';
import { withFederation } from '../core/refresh-federation.js';

const PLAIN = 'wardkeep-state-plain:1:';
const SEALED = 'wardkeep-state:1:';
const SALT_BYTES = 16;
/** Associated data of an exported, passphrase-protected device state. */
const AAD = utf8('wardkeep/1/device-state');
const MIN_PASSPHRASE_LENGTH = 8;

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
  const typed = normalizePassphrase(passphrase);
  if ([...typed].length < MIN_PASSPHRASE_LENGTH) {
    throw new InputError(
      'PASSPHRASE_MISSING',
      `passphrase must be at least ${String(MIN_PASSPHRASE_LENGTH)} characters`,
    );
  }
  const text = encodeDeviceState(await readState(context));
  const salt = context.rng.bytes(SALT_BYTES);
  const key = await keyOf(typed, salt);
  const sealed = sealAead(key, padPadme(utf8(text)), AAD, context.rng);
  key.fill(0);
  return `${SEALED}${encodeBase64url(salt)}:${encodeBase64url(sealed)}`;
}

/** Exports the device state unencrypted, for storage that has its own encryption. The text contains owner keys. */
export async function exportPlainState(context: Pick<ClientContext, 'store'>): Promise<string> {
  return `${PLAIN}${encodeBase64url(utf8(encodeDeviceState(await readState(context))))}`;
}

/**
 * Imports an exported state. Keys are never merged: a device that has any is left alone unless `replace` is set, so that no
 * pending enrolment or claim is lost silently. A device that has only joined federations keeps them and their invites.
 *
 * @example
 * ```ts
 * const { backups } = await importState(context, text, { passphrase, replace: true });
 * ```
 * @param text - an encrypted or plain export; surrounding white space is ignored
 * @throws InputError STATE_NOT_EMPTY, STATE_MALFORMED, STATE_UNSUPPORTED, PASSPHRASE_MISSING; PASSPHRASE_WRONG, also
 *   for altered text
 */
export async function importState(
  context: Pick<ClientContext, 'store'>,
  text: string,
  options: { readonly passphrase?: string; readonly replace?: boolean } = {},
): Promise<DeviceState> {
  const imported = await parseDeviceState(await openExport(text.trim(), options.passphrase));
  return changeState(context, (state) => {
    if (options.replace !== true) {
      if (hasNoKeys(state)) return state.federations.reduce(keepJoined, imported);
      throw new InputError('STATE_NOT_EMPTY', 'this device already has a state: set replace to overwrite it');
    }
    return { ...imported, federations: imported.federations.map((entry) => keepHighestEpoch(entry, state)) };
  });
}

/** An old export must not roll the device back to an epoch that it knows has ended. */
function keepHighestEpoch(
  entry: DeviceState['federations'][number],
  state: DeviceState,
): DeviceState['federations'][number] {
  const own = state.federations.find((federation) => federation.federationId === entry.federationId);
  return { ...entry, highestEpoch: Math.max(entry.highestEpoch, own?.highestEpoch ?? 1) };
}

/** Adds a federation that the device had joined. If the export has it too, the later epoch and the device's invite count. */
function keepJoined(imported: DeviceState, own: DeviceState['federations'][number]): DeviceState {
  const other = imported.federations.find(({ federationId }) => federationId === own.federationId) ?? own;
  const later = other.highestEpoch > own.highestEpoch ? { ...own, ...other } : { ...other, ...own };
  return withFederation(imported, { ...later, token: own.token ?? other.token });
}

function hasNoKeys({ owners, backups, enrolments, claims, joins }: DeviceState): boolean {
  return [owners, backups, enrolments, claims, joins].every((list) => list.length === 0);
}

async function openExport(text: string, passphrase: string | undefined): Promise<string> {
  if (text.startsWith(PLAIN)) return fromUtf8(decode(text.slice(PLAIN.length)));
  const [salt, sealed, ...rest] = text.startsWith(SEALED) ? text.slice(SEALED.length).split(':') : [];
  if (salt === undefined || sealed === undefined || rest.length > 0) {
    throw new InputError('STATE_MALFORMED', `exported state must begin with ${SEALED} or ${PLAIN}`);
  }
  if (passphrase === undefined) throw new InputError('PASSPHRASE_MISSING', 'exported state needs its passphrase');
  const saltBytes = decode(salt);
  const sealedBytes = decode(sealed);
  if (saltBytes.length !== SALT_BYTES) {
    throw new InputError('STATE_MALFORMED', `salt of exported state must be ${String(SALT_BYTES)} bytes`);
  }
  let cause: unknown;
  for (const form of passphraseForms(passphrase)) {
    const key = await keyOf(form, saltBytes);
    try {
      return fromUtf8(unpadPadme(openAead(key, sealedBytes, AAD)));
    } catch (error) {
      cause = error;
    } finally {
      key.fill(0);
    }
  }
  throw new InputError('PASSPHRASE_WRONG', 'exported state cannot be decrypted: wrong passphrase or altered text', {
    cause,
  });
}

function decode(text: string): Uint8Array {
  try {
    return decodeBase64url(text);
  } catch (cause) {
    throw new InputError('STATE_MALFORMED', 'exported state is truncated or damaged', { cause });
  }
}

function keyOf(passphrase: string, salt: Uint8Array): Promise<Uint8Array> {
  if (!canNormalize(passphrase)) throw new InputError('PASSPHRASE_UNSUPPORTED', `passphrase ${TOO_NEW}`);
  return argon2id(utf8(passphrase.normalize('NFKC')), salt, { ...KDF_FLOOR, outputBytes: 32 });
}
