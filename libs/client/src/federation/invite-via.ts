/** Redirects an old invite to a current address. */
import { encodeInvite, parseInvite, parseNodeAddress } from '@wardkeep/protocol/internal';

/**
 * Replaces the addresses in an invite, for when none of them responds any more. The invite still names its federation and config, so
 * `join` verifies the chain as usual and the address need not be trusted. A device that has joined keeps its backups and claims.
 *
 * @example
 * ```ts
 * await join(context, inviteVia(codeOnTheKit, 'guardian.example'));
 * ```
 *
 * @param invite - an invite, or the code of an owner's kit or a letter
 * @param address - of any current guardian, as typed
 * @throws ProtocolError INVITE_…, ADDRESS_INVALID, ADDRESS_INSECURE
 */
export function inviteVia(invite: string, address: string): string {
  return encodeInvite({ ...parseInvite(invite), guardianUrls: [parseNodeAddress(address)] });
}
