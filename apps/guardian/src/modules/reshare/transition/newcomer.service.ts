import { Injectable, Inject } from '@nestjs/common';
import {
  type InvitationBody,
  verifySuccessorConfig,
  Membership,
  parseEnvelope,
  verifyGuardianStatement,
  type ReshareProposal,
  verifyMembership,
  verifyReshareProposal,
  verifyUrlAnnouncement,
  parseEnvelopeOf,
  ProtocolError,
} from '@wardkeep/protocol/internal';
import { Clock } from '../../../platform/clock/clock.js';
import { Database, type Tx } from '../../../platform/database/index.js';
import { LOG, type Log } from '../../../platform/logging/logger.js';
import { fromInput } from '../../../platform/problem/index.js';
import { AnnouncementRepository } from '../../membership/announcement.repository.js';
import { ConfigRepository } from '../../membership/config.repository.js';
import { FederationService } from '../../membership/federation.service.js';
import { MembershipRepository } from '../../membership/membership.repository.js';
import { ReshareRecordService } from '../state/reshare-record.service.js';
import { StatementService } from '../../statements/statement.service.js';
import { TransitionService } from './transition.service.js';

/**
 * Makes a node a member of the federation whose invitation its operator has accepted.
 *
 * ## What a newcomer trusts
 *
 * A newcomer has one trust anchor: its operator compares the fingerprint words of the proposed config with the guardians'
 * operators, out of band (`InvitationService.accept`). It trusts no single guardian, including the one that invites it.
 * Everything else is verified or needs a quorum, which assumes that fewer than t guardians are Byzantine.
 *
 * - **Config chain and proposal.** Verified from the founding config on (`verifyInvitation`). The successor config
 *   needs the signatures of q old and all new guardians ({@link join}).
 * - **Manifests, epoch parts, policies and commits.** Verified against the owner's and the guardians' signatures
 *   (`CopyImportService.verify`). Payloads are verified against the digest in the manifest (`PayloadClient`).
 * - **Its new shares.** Each of t dealings is verified against the old epoch's commitments (`RecipientService`).
 * - **History: arrival times, owner keys and guess counters.** No signature proves when a statement arrived or that
 *   none was withheld, so these are merged from several guardians' signed reports (`BackupMergeService`). The newcomer
 *   signs `reshare-prepared` only after q frozen guardians have reported (`RecordHandoverService.fetchFinal`). A backup
 *   that lacks its policy stays locked.
 * - **The outcome.** It enters the new epoch only with a commit certificate (`TransitionService.enterEpoch`).
 *
 * An owner's storage quota is taken from one guardian's copy, unverified. See also docs/protocol/reshare.md, and
 * docs/security/threat-model.md for the remaining risks.
 */
@Injectable()
export class NewcomerService {
  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly configs: ConfigRepository,
    private readonly memberships: MembershipRepository,
    private readonly announcements: AnnouncementRepository,
    private readonly intake: StatementService,
    private readonly reshares: ReshareRecordService,
    private readonly transition: TransitionService,
    @Inject(LOG) private readonly log: Log,
  ) {}

  /** Stores the config chain and agreed successor. This node then replicates statements and receives dealings. */
  async join(body: InvitationBody, { membership, proposal }: VerifiedInvitation, agreed: string): Promise<void> {
    const config = await fromInput(() => {
      const signed = verifySuccessorConfig(agreed, membership);
      // The config of an aborted reshare has all its signatures too.
      if (signed.id !== proposal.successor.id)
        throw new ProtocolError('WRONG_CONFIG', 'the agreed config is not that of the accepted proposal');
      return signed;
    });
    if ((await this.configs.findAgreed()) === config.statement.text) return;
    // Abort earlier reshares that proposed another config for the same epoch.
    for (const record of await this.reshares.list())
      if (record.proposal.successor.epoch === config.epoch && record.proposal.successor.id !== config.id)
        await this.transition.abort(record);
    const now = this.clock.now();
    const [founding, ...successors] = membership.chain;
    await this.db.write(async (tx) => {
      // Peers repeat the invitation until this node reports ready. By then it may already be in the new epoch.
      if (((await this.configs.findEpoch(tx)) ?? 0) >= config.epoch) return;
      await this.configs.insert(tx, founding.config, now);
      await this.configs.markSealed(tx, founding.config, now);
      for (const { config: each, certificate } of successors) {
        await this.configs.insertAgreed(tx, each, now);
        await this.configs.markCurrent(tx, each.id, certificate?.proof ?? [], now);
      }
      await this.#storeInstances(tx, membership);
      for (const text of body.announcements) await this.announcements.save(tx, announcementOf(text));
      await this.configs.insertAgreed(tx, config, now);
      await this.memberships.markParts(tx, proposal.id, true);
    });
    await this.federation.refresh();
    this.log.info({ federationId: membership.federationId, epoch: config.epoch }, 'about to join a federation');
  }

  /** Verifying the chain needs the instance statements, because a restored guardian signs with another key. */
  async #storeInstances(tx: Tx, membership: Membership): Promise<void> {
    for (const text of membership.instances.flatMap(({ proof }) => proof)) {
      const { type } = parseEnvelope(text).body as { type: 'instance-claim' | 'instance-acknowledgement' };
      const statement = verifyGuardianStatement(text, type, membership, { superseded: true });
      await this.intake.take(tx, { statement, origin: 'client' });
    }
  }
}

export interface VerifiedInvitation {
  readonly membership: Membership;
  readonly proposal: ReshareProposal;
}

export function verifyInvitation(body: InvitationBody): VerifiedInvitation {
  const membership = verifyMembership(body.membership);
  return { membership, proposal: verifyReshareProposal(body.proposal, membership) };
}

export const announcementOf = (text: string) =>
  verifyUrlAnnouncement(text, parseEnvelopeOf(text, 'url-announcement').body.signer.key);
