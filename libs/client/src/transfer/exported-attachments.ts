/**
 * The attachments of an exported state. They follow its text one by one, so that no step holds them all twice.
 *
 * Each is a colon and base64url, in the order of `attachmentsOf`. Two colons stand for one that the device has lost. The state
 * gives each one's length and digest.
 */
import {
  base64urlLength,
  consumeBytes,
  CryptoError,
  decodeLargeBase64url,
  encodeLargeBase64url,
  utf8,
  type Rng,
} from '@wardkeep/crypto/internal';
import { findStoredBytes, InputError, releaseBytes, type ClientContext, type DeviceState } from '../core/index.js';
import { attachmentsOf, type Attachment } from '../core/state/attachment-state.js';
import { isAttachment } from '../core/state/store-contents.js';
import { openPadded, sealedLength, sealPadded } from './sealed-state.js';

/** Associated data of an attachment in an exported device state, encrypted again so that no guardian recognises it. */
const AAD = utf8('wardkeep/1/device-attachment');
const LOST = '::';

/** Each attachment is decoded when it is reached, and belongs to the reader. */
export type ImportedAttachments = Iterable<readonly [Attachment, Uint8Array]>;

export const damagedExport = (): InputError =>
  new InputError('STATE_MALFORMED', 'exported state is truncated or damaged');

/** @param lock - null for a plain export */
export async function exportAttachments(
  context: Pick<ClientContext, 'store'>,
  state: DeviceState,
  lock: { readonly key: Uint8Array; readonly rng: Rng } | null,
): Promise<string> {
  let text = '';
  for (const attachment of attachmentsOf(state)) {
    const bytes = await findStoredBytes(context, attachment);
    if (bytes === null) text += LOST;
    else {
      const sealed = lock && sealPadded(lock.key, bytes, AAD, lock.rng);
      text += `:${sealed === null ? encodeLargeBase64url(bytes) : consumeBytes(sealed, encodeLargeBase64url)}`;
      releaseBytes(bytes, context.store.attachments);
    }
  }
  return text;
}

/**
 * @param text - what follows the state in an export. Anything after the last attachment is ignored
 * @param key - null for a plain export
 * @throws InputError STATE_MALFORMED
 */
export function* importAttachments(state: DeviceState, text: string, key: Uint8Array | null): ImportedAttachments {
  let at = 0;
  for (const attachment of attachmentsOf(state)) {
    if (text.startsWith(LOST, at)) {
      at += LOST.length;
      continue;
    }
    const end = at + 1 + base64urlLength(key === null ? attachment.length : sealedLength(attachment.length));
    const bytes = text[at] === ':' ? findBytes(text.slice(at + 1, end), key) : null;
    if (bytes === null || !isAttachment(bytes, attachment)) throw damagedExport();
    yield [attachment, bytes];
    at = end;
  }
}

function findBytes(text: string, key: Uint8Array | null): Uint8Array | null {
  try {
    const bytes = decodeLargeBase64url(text);
    return key === null ? bytes : consumeBytes(bytes, (sealed) => openPadded(key, sealed, AAD));
  } catch (error) {
    if (error instanceof CryptoError) return null;
    throw error;
  }
}
