/** The client's own check of an invite, without its store. `libs/ui/vite.js` says what `.alone` means. */
import {
  ClientError,
  clientContext,
  type GuardianTransport,
  memoryStore,
  verifyInvite,
} from '@wardkeep/client/internal';
import { ProtocolError } from '@wardkeep/protocol/internal';
import type { InvitePreview } from './invite-preview.js';

/** Returns null if the invite fails. The worker's own attempt then says why, and offers the remedies. */
export async function findPreview(invite: string, transport: GuardianTransport): Promise<InvitePreview | null> {
  try {
    const { name, size, current } = await verifyInvite(clientContext({ store: memoryStore(), transport }), invite);
    return { name, size, guardians: current.guardians };
  } catch (error) {
    if (error instanceof ClientError || error instanceof ProtocolError) return null;
    throw error;
  }
}
