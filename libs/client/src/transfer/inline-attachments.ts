/** Puts a state's attachments into the state itself, as a move by QR codes has them. */
import { base64urlLength, encodeBase64url } from '@wardkeep/crypto/internal';
import { ProtocolError } from '@wardkeep/protocol/internal';
import { findStoredBytes, type ClientContext, type DeviceState } from '../core/index.js';
import { attachmentsOf, type StoredBytes } from '../core/state/attachment-state.js';

/**
 * An attachment that the device has lost keeps its name, so the other device reports the loss.
 *
 * @throws ProtocolError PAYLOAD_TOO_LARGE if they would take more than `maxCharacters`
 */
export async function withInlineAttachments(
  context: Pick<ClientContext, 'store'>,
  state: DeviceState,
  maxCharacters: number,
): Promise<DeviceState> {
  const attachments = attachmentsOf(state);
  if (attachments.reduce((sum, { length }) => sum + base64urlLength(length), 0) > maxCharacters)
    throw new ProtocolError('PAYLOAD_TOO_LARGE', 'too much waits for its upload to move by codes: use a key file');
  const texts = new Map<StoredBytes, string>();
  for (const attachment of attachments) {
    const bytes = await findStoredBytes(context, attachment);
    if (bytes !== null) texts.set(attachment, encodeBase64url(bytes));
  }
  const inline = (stored: StoredBytes): StoredBytes => texts.get(stored) ?? stored;
  return {
    ...state,
    enrolments: state.enrolments.map((each) => ({ ...each, payload: inline(each.payload) })),
    claims: state.claims.map((claim) => ({
      ...claim,
      documents: claim.documents.map((each) => ({ ...each, content: each.content && inline(each.content) })),
    })),
  };
}
