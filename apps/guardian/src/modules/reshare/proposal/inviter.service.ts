import { Inject, Injectable } from '@nestjs/common';
import type { InvitationFailure, ReshareView } from '@wardkeep/operator';
import {
  CEREMONY_API,
  type Guardian,
  parseGuardianIndex,
  type ReshareRecord,
  toMembershipRecord,
} from '@wardkeep/protocol/internal';
import { LOG, type Log } from '../../../platform/logging/logger.js';
import { AnnouncementRepository } from '../../membership/announcement.repository.js';
import { NodeClient } from '../../peers/node.client.js';
import { isPeerFailure, PeerRejectedError } from '../../peers/transport.js';
import { ReshareSignerService } from '../state/reshare-signer.service.js';

const TIMEOUT_MS = 10_000;
/** Maps a newcomer's error code to the reason shown to operators. */
const TROUBLES: Readonly<Record<string, InvitationFailure>> = Object.freeze({
  ALREADY_SEALED: 'isGuardian',
  CARD_NOT_INCLUDED: 'otherCard',
  INVITATION_ACCEPTED: 'joinsAnother',
});

/** Invites newcomers and relays their signatures, because they are not yet peers of the other guardians. */
@Injectable()
export class InviterService {
  /** Signing keys of the newcomers that have joined. */
  readonly #joined = new Set<string>();
  /** The last failure of each newcomer, by signing key. */
  readonly #troubles = new Map<string, InvitationFailure>();

  constructor(
    private readonly announcements: AnnouncementRepository,
    private readonly nodes: NodeClient,
    private readonly signer: ReshareSignerService,
    @Inject(LOG) private readonly log: Log,
  ) {}

  /** Contacts each newcomer that has not signed yet, or has not yet received the fully signed config. */
  async invite(record: ReshareRecord): Promise<void> {
    const { membership, proposal, standing, agreed, active } = record;
    const former = new Set(membership.current.guardians.map(({ index }) => index));
    const waiting = proposal.successor.guardians.filter(({ index, signingKey }) => {
      const isDone =
        agreed === null ? standing.joining.includes(parseGuardianIndex(index)) : this.#joined.has(signingKey);
      return !former.has(index) && !isDone && !active.has(parseGuardianIndex(index));
    });
    await Promise.all(waiting.map((guardian) => this.#request(record, guardian)));
  }

  /** @returns The reasons why newcomers have not joined, from this node's last attempts. */
  troublesOf({ proposal }: ReshareRecord): ReshareView['troubles'] {
    return proposal.successor.guardians.flatMap(({ index, signingKey }) => {
      const trouble = this.#troubles.get(signingKey);
      return trouble === undefined ? [] : [{ index, trouble }];
    });
  }

  async #request({ id: reshareId, membership, proposal, agreed }: ReshareRecord, guardian: Guardian): Promise<void> {
    const { signingKey, index } = guardian;
    const current = await this.announcements.listCurrent(membership);
    const next = await this.announcements.findAll(proposal.successor.guardians.map((each) => each.signingKey));
    const all = [...current, ...next];
    const urls = all.find(({ body }) => body.signer.key === signingKey)?.body.urls ?? [];
    const content = {
      membership: toMembershipRecord(membership),
      proposal: proposal.text,
      announcements: all.map(({ text }) => text),
      agreed: agreed?.statement.text ?? null,
    };
    try {
      const { signatures, isJoined } = await this.nodes.request(urls, CEREMONY_API.invitation, content, {
        timeoutMs: TIMEOUT_MS,
      });
      this.#troubles.delete(signingKey);
      if (isJoined) this.#joined.add(signingKey);
      else if (signatures.length > 0) await this.signer.sign('reshare-agreement', { reshareId, signatures });
    } catch (error) {
      if (!isPeerFailure(error)) throw error;
      const trouble = error instanceof PeerRejectedError ? (TROUBLES[error.code] ?? 'refuses') : 'absent';
      this.#troubles.set(signingKey, trouble);
      this.log.info({ guardian: index, err: error }, 'failed to invite a new guardian');
    }
  }
}
