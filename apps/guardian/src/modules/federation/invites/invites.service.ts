import { Inject, Injectable } from '@nestjs/common';
import { decodeBase64url, encodeBase64url, type Rng } from '@wardkeep/crypto/internal';
import type { CreatedInvite, InvitesQuery, InvitesResponse, InviteView, NewInvite } from '@wardkeep/operator';
import {
  encodeInvite,
  type Invite,
  INVITE_LIMITS,
  type InviteId,
  inviteIdField,
  inviteKeyOf,
  inviteLink,
  isProtocolError,
  isWindingDown,
  type Membership,
  publicKeyText,
} from '@wardkeep/protocol/internal';
import { AuditRepository } from '../../../platform/audit/audit.repository.js';
import { Clock } from '../../../platform/clock/clock.js';
import { RNG } from '../../../platform/clock/rng.js';
import type { OperatorCaller } from '../../../platform/http/index.js';
import { FederationService } from '../../membership/federation.service.js';
import { AnnouncementRepository } from '../../membership/announcement.repository.js';
import { AppHomeService } from '../app-home/app-home.service.js';
import { StatementService } from '../../statements/statement.service.js';
import { WindingDownService } from '../winding-down/winding-down.service.js';
import { inviteProblem } from './invite-problems.js';
import { type InviteRow, InvitesRepository } from './invites.repository.js';

/** Creates and revokes invites. One guardian issues an invite, and all honour it. */
@Injectable()
export class InvitesService {
  constructor(
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly announcements: AnnouncementRepository,
    private readonly statements: StatementService,
    private readonly invites: InvitesRepository,
    private readonly audit: AuditRepository,
    private readonly winding: WindingDownService,
    private readonly homes: AppHomeService,
    @Inject(RNG) private readonly rng: Rng,
  ) {}

  /**
   * Creates an invite. Its code cannot be shown again, because only the token's public key is stored.
   *
   * @throws ProblemError HOME_MISSING; INVITE_QUOTA_SMALL if the quota is below the maximum size of one backup.
   */
  async create(operator: OperatorCaller, request: NewInvite): Promise<CreatedInvite> {
    const { membership, home } = await this.requireOpen();
    const minimum = membership.policies.payloadBytes;
    if (request.quotaBytes < minimum) {
      const detail = `quota must be at least ${minimum} bytes, the maximum size of one backup`;
      throw inviteProblem('INVITE_QUOTA_SMALL', `${detail}, got ${request.quotaBytes}`);
    }
    const token = this.rng.bytes(16);
    const inviteId = inviteIdField.parse(encodeBase64url(this.rng.bytes(16)));
    const { uses, quotaBytes, label } = request;
    const expiresAt = this.clock.now() + request.expiresInSeconds * 1000;
    const code = encodeFitting(await this.contentOf(membership, token, expiresAt));
    const tokenKey = publicKeyText(inviteKeyOf(token));
    const statement = await this.federation.sign('invite', { inviteId, tokenKey, uses, expiresAt, quotaBytes });
    await this.statements.publish(statement, undefined, async (tx) => {
      if (label !== undefined) await this.invites.setLabel(tx, inviteId, label);
      await this.audit.record(tx, operator, 'invite.create', inviteId);
    });
    return { ...(await this.#get(inviteId)), code, link: inviteLink(home, code) ?? code };
  }

  /** @throws ProblemError FEDERATION_WINDING_DOWN, HOME_MISSING. */
  async requireOpen(): Promise<{ readonly membership: Membership; readonly home: string }> {
    const membership = await this.federation.current();
    await this.winding.requireEnrolmentOpen(() => Promise.resolve(false));
    const home = await this.homes.find();
    if (home === null)
      throw inviteProblem('HOME_MISSING', "the guardians must name the app's home before they invite anyone");
    return { membership, home: home.url };
  }

  /** @returns Why {@link create} would fail whatever it is asked; null if it would not. */
  async findClosure(): Promise<InvitesResponse['closedBy']> {
    const membership = await this.federation.find();
    if (membership === null || this.federation.isSuperseded || this.federation.findSelf(membership.current) === null)
      return 'not-guardian';
    const declared = (await this.winding.list()).map((row) => row.guardian_index);
    if (isWindingDown(declared, membership)) return 'winding-down';
    return (await this.homes.find()) === null ? 'no-home' : null;
  }

  /** @returns A page of invites, newest first. Slips are in their issuer's member list instead. */
  async list(query: InvitesQuery): Promise<InviteView[]> {
    const now = this.clock.now();
    return (await this.invites.list(query)).map((row) => viewOf(row, now));
  }

  /**
   * Revokes an invite of any guardian. Owners who have enrolled with it are not affected.
   *
   * @throws ProblemError INVITE_NOT_FOUND, or INVITE_CLOSED if it is already revoked.
   */
  async revoke(operator: OperatorCaller, inviteId: InviteId): Promise<InviteView> {
    const invite = await this.#get(inviteId);
    if (invite.status === 'revoked') throw inviteProblem('INVITE_CLOSED', 'invite is already revoked');
    const statement = await this.federation.sign('invite-revocation', { inviteId });
    await this.statements.publish(statement, undefined, (tx) =>
      this.audit.record(tx, operator, 'invite.revoke', inviteId),
    );
    return this.#get(inviteId);
  }

  async #get(inviteId: string): Promise<InviteView> {
    const row = await this.invites.find(inviteId);
    if (row === null) throw inviteProblem('INVITE_NOT_FOUND', 'no invite with this id');
    return viewOf(row, this.clock.now());
  }

  /** What the code of an invite says today. */
  async contentOf(membership: Membership, token: Uint8Array, expiresAt: number): Promise<Invite> {
    const { current: config, name } = membership;
    const known = await this.announcements.listCurrent(membership);
    const urls = [...new Set(known.flatMap((announcement) => announcement.body.urls.slice(0, 1)))];
    const isNameShort = new TextEncoder().encode(name).length <= INVITE_LIMITS.nameBytes;
    return {
      guardianUrls: urls,
      federationId: decodeBase64url(config.federationId),
      epoch: config.epoch,
      configHash: decodeBase64url(config.id),
      enrolmentToken: token,
      expiresAt: Math.floor(expiresAt / 1000),
      ...(isNameShort ? { federationName: name } : {}),
    };
  }
}

/** Drops URLs until the invite fits. A client needs only one guardian that responds. */
function encodeFitting(invite: Invite, urls = invite.guardianUrls): string {
  try {
    return encodeInvite({ ...invite, guardianUrls: urls });
  } catch (error) {
    if (!isProtocolError(error, 'INVITE_MALFORMED') || urls.length <= 1) throw error;
    return encodeFitting(invite, urls.slice(0, Math.ceil(urls.length / 2)));
  }
}

function viewOf({ identityDigest, ...row }: InviteRow, now: number): InviteView {
  return { ...row, status: statusOf(row, now) };
}

export function statusOf(
  { uses, used, expiresAt, revokedAt }: Omit<InviteRow, 'identityDigest'>,
  now: number,
): InviteView['status'] {
  if (revokedAt !== null) return 'revoked';
  if (expiresAt <= now) return 'expired';
  return used >= uses ? 'used-up' : 'open';
}
