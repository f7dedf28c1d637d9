import { Injectable, type OnModuleInit } from '@nestjs/common';
import {
  findSenderProofs,
  isSenderProven,
  type Membership,
  PAUSE_SCHEME,
  SENDER_PARAMETER,
  type SenderProof,
} from '@wardkeep/protocol/internal';
import type { Request } from 'express';
import { Clock } from '../../platform/clock/clock.js';
import { Database } from '../../platform/database/index.js';
import { RequestRateService, type Sender } from '../../platform/http/index.js';
import { OwnerRepository } from '../backups/storage/owner.repository.js';
import { ClaimRepository } from '../claims/claim.repository.js';
import { IntakeLimitService } from '../claims/intake/intake-limit.service.js';
import { PauseLinkService } from '../claims/pause/pause-link.service.js';
import { InvitesRepository } from '../federation/invites/invites.repository.js';
import { FederationService } from '../membership/federation.service.js';

/** An invite gets a further allowance for this many uses. Each person needs it only until her own key is known. */
const USES_PER_SHARE = 50;
const MAX_SHARES = 20;

/** How a known key's allowance differs from the usual one. */
type Standing = Pick<Sender, 'shares' | 'isSelfMade'>;

/** Finds the invite, owner key, claim, admission code or pause link that a request's head names (docs/security/resource-limits.md). */
@Injectable()
export class SenderService implements OnModuleInit {
  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly rates: RequestRateService,
    private readonly federation: FederationService,
    private readonly owners: OwnerRepository,
    private readonly invites: InvitesRepository,
    private readonly claims: ClaimRepository,
    private readonly intake: IntakeLimitService,
    private readonly links: PauseLinkService,
  ) {}

  onModuleInit(): void {
    this.rates.registerSenders((request, path) => this.find(request, path));
  }

  private async *find({ headers, query }: Request, path: string): AsyncIterable<Sender> {
    const [scheme, token = ''] = headers.authorization?.split(' ', 2) ?? [];
    const link = scheme === PAUSE_SCHEME ? this.links.find(Buffer.from(token, 'base64').toString('latin1')) : null;
    if (link !== null) yield { kind: 'pause', id: `${link.claimId} ${link.link}`, isProven: () => true };

    const proofs = findSenderProofs([query[SENDER_PARAMETER]].flat().filter((text) => typeof text === 'string'));
    const membership = proofs.length === 0 ? null : await this.federation.find();
    if (membership === null) return;
    const { federationId } = membership;
    const expected = { federationId, guardianIndex: this.federation.ownPosition(membership).index, path };
    for (const proof of proofs) {
      const standing = await this.findStanding(proof, membership);
      if (standing === null) continue;
      const { kind, key: id, nonce } = proof;
      yield { kind, id, nonce, ...standing, isProven: () => isSenderProven(proof, expected, this.clock.now()) };
    }
  }

  /** @returns Null if this node does not know the key. */
  private async findStanding({ kind, key, claimId }: SenderProof, { policies }: Membership): Promise<Standing | null> {
    const now = this.clock.now();
    switch (kind) {
      case 'code':
        return (await this.intake.hasCodeWithKey(key)) ? {} : null;
      case 'invite': {
        // A used or expired slip still shows that a guardian knows its holder.
        const invite = await this.invites.findByToken(this.db, key);
        if (invite?.revokedAt !== null) return null;
        const uses = invite.expiresAt > now ? invite.uses : 0;
        return { shares: Math.min(1 + Math.floor(uses / USES_PER_SHARE), MAX_SHARES) };
      }
      case 'owner': {
        const owner = await this.owners.find(this.db, key);
        return owner && { isSelfMade: policies.openEnrolment && owner.invite_id === null };
      }
      case 'claim': {
        const claim = await this.claims.find(this.db, claimId);
        if (claim?.session_key !== key || claim.expires_at < now) return null;
        return { isSelfMade: claim.admitted_at === null && claim.approved_at === null };
      }
    }
  }
}
