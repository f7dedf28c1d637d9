import { Injectable } from '@nestjs/common';
import { concatBytes, decodeBase64url } from '@wardkeep/crypto/internal';
import {
  parseGuardianIndex,
  requirePayload,
  type SealedConfig,
  type VerifiedManifest,
} from '@wardkeep/protocol/internal';
import { PAYLOAD_PIECE } from '../../backups/enrolment/backup-copy.service.js';
import { FederationService } from '../../membership/federation.service.js';
import { PeerStatusService } from '../../peers/peer-status.service.js';
import { SourceClient } from '../../records/source.client.js';

/** Downloads payloads from other guardians. */
@Injectable()
export class PayloadClient {
  constructor(
    private readonly sources: SourceClient,
    private readonly federation: FederationService,
    private readonly status: PeerStatusService,
  ) {}

  /**
   * Downloads the payload from the first guardian whose bytes match the digest that the owner signed.
   *
   * @param from - Guardians of `config`, the most likely holder first.
   * @returns `lost` if q guardians lack it and the others are down; `later` if one may still supply it.
   */
  async download(
    from: readonly number[],
    manifest: VerifiedManifest,
    config: SealedConfig,
  ): Promise<Uint8Array | 'lost' | 'later'> {
    const self = this.federation.findSelf(config);
    const lacking = new Set(self === null ? [] : [parseGuardianIndex(self.index)]);
    for (const index of this.sources.slowestLast(from, 'payloadPiece')) {
      if (index === self?.index) continue;
      try {
        const payload = await this.#pieces(index, manifest);
        if (payload !== null) {
          requirePayload(payload, manifest.body.payload);
          this.sources.succeed(index, 'payloadPiece');
          return payload;
        }
        if (this.sources.findProblem(index, 'payloadPiece')?.code !== 'CONTENT_NOT_FOUND') continue;
      } catch (error) {
        this.sources.reject(index, 'payloadPiece', error);
      }
      lacking.add(parseGuardianIndex(index));
    }
    const hasAsked = from.every((index) => lacking.has(parseGuardianIndex(index)) || this.status.isUnreachable(index));
    return hasAsked && config.size.hasApprovalQuorum(lacking) ? 'lost' : 'later';
  }

  /** Stops after a piece of the wrong length; the digest then does not match. */
  async #pieces(index: number, { id: manifestId, body }: VerifiedManifest): Promise<Uint8Array | null> {
    const pieces: Uint8Array[] = [];
    for (let from = 0; from < body.payload.length; from += PAYLOAD_PIECE) {
      const response = await this.sources.post(index, 'payloadPiece', { manifestId, from });
      if (response === null) return null;
      const piece = decodeBase64url(response.bytes);
      pieces.push(piece);
      if (piece.length !== PAYLOAD_PIECE) break;
    }
    return concatBytes(...pieces);
  }
}
