import { Inject, Injectable } from '@nestjs/common';
import { concatBytes, decodeBase64url, encodeBase64url } from '@wardkeep/crypto/internal';
import { type EvidenceCopy, evidenceDigest, isFinalClaimStatus, ProtocolError } from '@wardkeep/protocol/internal';
import { Database } from '../../platform/database/index.js';
import { DiskCapacityService } from '../../platform/health/disk-capacity.service.js';
import { LOG, type Log } from '../../platform/logging/logger.js';
import { ProblemError } from '../../platform/problem/index.js';
import { SettingsRepository } from '../../platform/settings/settings.repository.js';
import { PAYLOAD_PIECE } from '../backups/enrolment/backup-copy.service.js';
import { EvidenceKeyService } from '../claims/evidence/evidence-key.service.js';
import { EvidenceQuotaService } from '../claims/evidence/evidence-quota.service.js';
import {
  EvidenceRepository,
  type ListedEvidence,
  type StoredEvidence,
} from '../claims/evidence/evidence.repository.js';
import { ClaimStatusService } from '../claims/status/claim-status.service.js';
import { SourceClient } from './source.client.js';

interface Download {
  readonly claimId: string;
  readonly file: ListedEvidence;
  readonly peers: readonly number[];
  readonly signal?: AbortSignal | undefined;
}

/** A file that matches its digest, with its key as the source sealed it to this guardian. */
interface EvidenceFile {
  readonly content: Uint8Array;
  readonly sealedKey: string | null;
}

/** Copies evidence files between guardians. A file stays encrypted, and its key is sealed to the guardian that asks. */
@Injectable()
export class EvidenceTransferService {
  constructor(
    private readonly db: Database,
    private readonly disk: DiskCapacityService,
    private readonly settings: SettingsRepository,
    private readonly evidence: EvidenceRepository,
    private readonly keys: EvidenceKeyService,
    private readonly quota: EvidenceQuotaService,
    private readonly claimStatus: ClaimStatusService,
    private readonly sources: SourceClient,
    @Inject(LOG) private readonly log: Log,
  ) {}

  /** @param recipient - Sealing key of the requesting guardian, base64url. */
  async pieceOf(
    { claimId, digest, from }: { readonly claimId: string; readonly digest: string; readonly from: number },
    recipient: string,
  ): Promise<EvidenceCopy> {
    const row = await this.evidence.find(this.db, claimId, digest);
    if (!row?.content) return { piece: null };
    const bytes = encodeBase64url(row.content.subarray(from, from + PAYLOAD_PIECE));
    return { piece: { bytes, key: row.key_sealed === null ? null : await this.keys.sealFor(row, recipient) } };
  }

  /** Fetches the files of a claim that this node lacks, unless the claim has ended. Returns whether none is missing. */
  async fetchMissing(claimId: string, peers: readonly number[], signal?: AbortSignal): Promise<boolean> {
    const missing = (await this.evidence.list(this.db, claimId)).filter(({ isHere }) => !isHere);
    if (missing.length === 0) return true;
    const state = await this.claimStatus.get(this.db, claimId);
    const { status, erased_at: erasedAt } = state.claim;
    if (erasedAt !== null || (isFinalClaimStatus(status) && status !== 'released')) return true;
    let hasAll = true;
    for (const file of missing) {
      try {
        await this.quota.require(this.db, state, file.size);
        await this.disk.assertCapacity(file.size);
      } catch (error) {
        if (!(error instanceof ProblemError)) throw error;
        this.log.info({ err: error, claimId }, 'evidence of another guardian cannot be stored yet');
        return false;
      }
      const copy = await this.download({ claimId, file, peers, signal }, async ({ content, sealedKey }) => ({
        content,
        ...(await this.keys.take({ claim_id: claimId, digest: file.digest }, sealedKey ?? '', content)),
      }));
      if (copy === null) hasAll = false;
      else await this.#store(claimId, file.digest, copy);
    }
    return hasAll;
  }

  /**
   * Downloads a file from the first guardian that has it intact. Returns null if none does.
   *
   * @param take - Converts the file into the result. If it throws a CryptoError, the next guardian is tried.
   */
  async download<T>(
    { claimId, file, peers, signal }: Download,
    take: (copy: EvidenceFile) => Promise<T> | T,
  ): Promise<T | null> {
    for (const peer of this.sources.slowestLast(peers, 'evidenceCopy')) {
      try {
        const copy = await this.#downloadFrom(peer, claimId, file, signal);
        if (copy === null) continue;
        const taken = await take(copy);
        this.sources.succeed(peer, 'evidenceCopy');
        return taken;
      } catch (error) {
        this.sources.reject(peer, 'evidenceCopy', error);
      }
    }
    return null;
  }

  #store(claimId: string, digest: string, stored: StoredEvidence): Promise<void> {
    return this.db.write(async (tx) => {
      if ((await this.claimStatus.getClaim(claimId, tx)).erased_at !== null) return;
      if (await this.evidence.store(tx, claimId, digest, stored))
        await this.settings.save(tx, 'newest-evidence', digest);
    });
  }

  /**
   * @returns Null if the peer does not have the file.
   * @throws ProtocolError or CryptoError if it sends another file.
   */
  async #downloadFrom(
    peer: number,
    claimId: string,
    { digest, size }: ListedEvidence,
    signal?: AbortSignal,
  ): Promise<EvidenceFile | null> {
    const pieces: Uint8Array[] = [];
    let sealedKey: string | null = null;
    for (let from = 0; from < size; from += PAYLOAD_PIECE) {
      const response = await this.sources.post(peer, 'evidenceCopy', { claimId, digest, from }, signal);
      if (!response?.piece) return null;
      pieces.push(decodeBase64url(response.piece.bytes));
      sealedKey = response.piece.key;
    }
    const content = concatBytes(...pieces);
    if (content.length !== size || evidenceDigest(content) !== digest)
      throw new ProtocolError('WRONG_SUBJECT', 'evidence does not have the size and digest that the claim names');
    return { content, sealedKey };
  }
}
