import { Injectable } from '@nestjs/common';
import {
  type GuardianIndex,
  parseGuardianIndex,
  type PeerBody,
  type ReshareRecord,
  type StatementId,
} from '@wardkeep/protocol/internal';
import { PeerClient } from '../../peers/peer.client.js';
import { isPeerFailure } from '../../peers/transport.js';
import { ConsentService } from '../state/consent.service.js';
import { ReshareRecordService } from '../state/reshare-record.service.js';

/**
 * Collects operators' consent to leaving backups behind before the freeze, so that the freeze never waits for people.
 * This only affects timing: each guardian checks its own operator's consent again before it votes.
 */
@Injectable()
export class ConsentQuorumService {
  #pending: { readonly reshareId: StatementId; readonly guardians: readonly GuardianIndex[] } | null = null;

  constructor(
    private readonly reshares: ReshareRecordService,
    private readonly operatorConsent: ConsentService,
    private readonly peers: PeerClient,
  ) {}

  /** Whether this node's operator has consented. */
  async isGiven(reshareId: string, manifestIds: readonly StatementId[]): Promise<boolean> {
    const record = await this.reshares.find(reshareId);
    return record !== null && this.operatorConsent.hasConsent(record, manifestIds);
  }

  /**
   * Polls the old guardians. The coordinator calls it once its own operator has consented.
   *
   * @param absent - Guardians that are not polled.
   * @returns Whether q have consented, or nothing is left behind.
   */
  async hasQuorum(record: ReshareRecord, absent: readonly GuardianIndex[]): Promise<boolean> {
    const { id: reshareId, conductor, membership } = record;
    const manifestIds = (await this.operatorConsent.listLeftBehind(record)).map(({ manifestId }) => manifestId);
    const asked = membership.current.guardians
      .map(({ index }) => parseGuardianIndex(index))
      .filter((index) => !absent.includes(index));
    const responses = await Promise.all(
      asked.map(
        async (index) =>
          manifestIds.length === 0 || index === conductor || this.#request(index, { reshareId, manifestIds }),
      ),
    );
    const isEnough =
      manifestIds.length === 0 || membership.size.hasApprovalQuorum(asked.filter((_, at) => responses[at]));
    this.#pending = isEnough ? null : { reshareId, guardians: asked.filter((_, at) => responses[at] !== true) };
    return isEnough;
  }

  /** The guardians whose consent was missing at the last poll. */
  pendingIn({ id }: ReshareRecord): readonly GuardianIndex[] {
    return this.#pending?.reshareId === id ? this.#pending.guardians : [];
  }

  async #request(index: number, body: PeerBody<'reshareConsent'>): Promise<boolean> {
    try {
      const response = await this.peers.safeCall(index, 'reshareConsent', body);
      return response.data?.isGiven === true;
    } catch (error) {
      if (!isPeerFailure(error)) throw error;
      return false;
    }
  }
}
