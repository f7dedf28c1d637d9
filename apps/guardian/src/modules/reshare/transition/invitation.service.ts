import { Inject, Injectable } from '@nestjs/common';
import { encodeBase64url } from '@wardkeep/crypto/internal';
import type { InvitationView } from '@wardkeep/operator';
import {
  type CardBundle,
  cosignConfig,
  FOUNDING_EPOCH,
  invitationBody,
  type InvitationBody,
  type PeerInvitationResponse,
  suiteOf,
} from '@wardkeep/protocol/internal';
import { AuditRepository } from '../../../platform/audit/audit.repository.js';
import { Clock } from '../../../platform/clock/clock.js';
import { Database, type Tx } from '../../../platform/database/index.js';
import type { OperatorCaller } from '../../../platform/http/index.js';
import { Keystore } from '../../../platform/keystore/keystore.js';
import { LOG, type Log } from '../../../platform/logging/logger.js';
import { defineProblems, fromInput } from '../../../platform/problem/index.js';
import { SettingsRepository } from '../../../platform/settings/settings.repository.js';
import { viewConfig } from '../../federation/config-view.service.js';
import { FederationService } from '../../membership/federation.service.js';
import { OwnCardService } from '../../membership/own-card.service.js';
import { KemKeyService } from '../../peers/kem-key.service.js';
import { type VerifiedInvitation, NewcomerService, verifyInvitation, announcementOf } from './newcomer.service.js';

const invitationProblem = defineProblems<
  'ALREADY_SEALED' | 'CARD_NOT_INCLUDED' | 'EPOCH_REFUSED' | 'INVITATION_ACCEPTED' | 'INVITATION_NOT_FOUND'
>({
  ALREADY_SEALED: 409,
  CARD_NOT_INCLUDED: 422,
  EPOCH_REFUSED: 409,
  /** The node has already accepted another federation's invitation, or a later one. */
  INVITATION_ACCEPTED: 409,
  /** The node has no such invitation. */
  INVITATION_NOT_FOUND: 404,
});

/** Limit on the epochs for which keys are generated, because the request is unauthenticated. */
const MAX_EPOCHS = 32;

interface Invitation extends VerifiedInvitation {
  readonly body: InvitationBody;
  readonly isAccepted: boolean;
}

/** Receives invitations, and lets the operator accept one. {@link NewcomerService} has the trust model. */
@Injectable()
export class InvitationService {
  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly keystore: Keystore,
    private readonly settings: SettingsRepository,
    private readonly own: OwnCardService,
    private readonly federation: FederationService,
    private readonly audit: AuditRepository,
    private readonly newcomer: NewcomerService,
    @Inject(LOG) private readonly log: Log,
    private readonly kemKeys: KemKeyService,
  ) {}

  /**
   * @returns This node's card (public keys) for the epoch in which it would join.
   * @throws ProblemError ALREADY_SEALED if it is already a guardian; EPOCH_REFUSED.
   */
  async cardFor(epoch: number): Promise<CardBundle> {
    await this.#requireFree();
    const { epochs } = this.keystore;
    const past = (await this.federation.find())?.current.epoch ?? FOUNDING_EPOCH;
    if (epoch <= past || (!epochs.includes(epoch) && epochs.length >= MAX_EPOCHS))
      throw invitationProblem('EPOCH_REFUSED', 'this node cannot create keys for that epoch: initialise a new node');
    return this.own.prepareNextEpoch(epoch);
  }

  /**
   * Stores an invitation for the operator. Once it is accepted, signs the successor config, and joins when that is
   * fully signed.
   *
   * @throws ProblemError ALREADY_SEALED, CARD_NOT_INCLUDED; INVITATION_ACCEPTED while joining another federation; as
   *   `verifyReshareProposal`.
   */
  async receive(body: InvitationBody): Promise<PeerInvitationResponse> {
    const { membership, proposal } = await fromInput(() => verifyInvitation(body));
    const { successor } = proposal;
    const self = this.federation.findSelf(successor);
    if (self === null)
      throw invitationProblem('CARD_NOT_INCLUDED', "the proposed config does not include this node's card");
    const known = await this.#find();
    if (known?.proposal.id !== proposal.id) {
      await this.#requireFree(membership.federationId);
      if (known?.isAccepted === true && this.clock.now() < known.proposal.body.deadline)
        requireReplaces({ membership, proposal }, known);
      await this.#save(body, false);
      this.log.info({ federationId: membership.federationId, epoch: successor.epoch }, 'invited to a federation');
      return { signatures: [], isJoined: false };
    }
    if (!known.isAccepted) return { signatures: [], isJoined: false };
    // Anyone can send an invitation, so only addresses that the accepted config's guardians have signed are contacted.
    const announced = (await fromInput(() => body.announcements.map(announcementOf))).filter((each) =>
      successor.guardians.some(({ signingKey }) => signingKey === each.body.signer.key),
    );
    await this.kemKeys.get(successor, announced);
    if (body.agreed !== null) await this.newcomer.join(body, { membership, proposal }, body.agreed);
    const key = this.keystore.signingKey(successor.epoch);
    const own = encodeBase64url(key.publicKey);
    const signatures = cosignConfig(successor, key).statement.signatures.filter((each) => each.key === own);
    return { signatures, isJoined: body.agreed !== null };
  }

  /** @returns The invitation to show to operators; null if there is none. */
  async view(): Promise<InvitationView | null> {
    const found = await this.#find();
    if (found === null) return null;
    const { membership, proposal, isAccepted, body } = found;
    const { successor } = proposal;
    const announced = body.announcements.map(announcementOf);
    const byKey = new Map(announced.map((each) => [each.body.signer.key as string, each]));
    const own = this.federation.findSelf(successor)?.signingKey;
    return {
      reshareId: proposal.id,
      reason: proposal.body.reason,
      proposedBy: proposal.by.index,
      deadline: proposal.body.deadline,
      successor: viewConfig(successor, ({ signingKey }) => signingKey === own, byKey),
      switchesSuite: suiteOf(successor) !== suiteOf(membership.current),
      isAccepted,
    };
  }

  /**
   * Accepts the invitation. The operator must have compared the fingerprint words with the guardians.
   *
   * @throws ProblemError INVITATION_NOT_FOUND if there is none, or it has been replaced.
   */
  async accept(operator: OperatorCaller, reshareId: string): Promise<void> {
    const found = await this.#find();
    if (found?.proposal.id !== reshareId)
      throw invitationProblem('INVITATION_NOT_FOUND', 'invitation not found: check the current invitation');
    await this.#save(found.body, true, (tx) => this.audit.record(tx, operator, 'invitation.accept', reshareId));
  }

  async #find(): Promise<Invitation | null> {
    const text = await this.settings.find('invitation');
    if (text === null) return null;
    const { body, isAccepted } = JSON.parse(text) as { body: unknown; isAccepted: boolean };
    const parsed = invitationBody.parse(body);
    return { body: parsed, isAccepted, ...verifyInvitation(parsed) };
  }

  async #save(body: InvitationBody, isAccepted: boolean, alongside?: (tx: Tx) => Promise<void>): Promise<void> {
    await this.db.write(async (tx) => {
      await this.settings.save(tx, 'invitation', JSON.stringify({ body, isAccepted }));
      await alongside?.(tx);
    });
  }

  /** A current guardian cannot be invited; a former or prospective one only by the same federation. */
  async #requireFree(federationId?: string): Promise<void> {
    const membership = await this.federation.find();
    if (membership === null) return;
    if (this.federation.findSelf(membership.current) !== null)
      throw invitationProblem('ALREADY_SEALED', 'this node is already in a federation');
    if (federationId !== undefined && federationId !== membership.federationId)
      throw invitationProblem('ALREADY_SEALED', 'this node belonged to another federation: initialise a new node');
  }
}

/** A federation may replace its invitation, because it may have had to start again. Anyone can replay an earlier one. */
function requireReplaces({ membership, proposal }: VerifiedInvitation, accepted: VerifiedInvitation): void {
  if (membership.federationId !== accepted.membership.federationId)
    throw invitationProblem('INVITATION_ACCEPTED', 'this node is about to join another federation');
  const { successor, body } = accepted.proposal;
  if (proposal.successor.epoch < successor.epoch && proposal.body.issuedAt <= body.issuedAt)
    throw invitationProblem('INVITATION_ACCEPTED', 'this node has accepted a later invitation');
}
