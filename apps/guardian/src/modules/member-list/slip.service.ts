import { Inject, Injectable } from '@nestjs/common';
import { decodeBase64url, encodeBase64url, type Rng } from '@wardkeep/crypto/internal';
import { MEMBER_LIST, newInvite, type SlipRequest, type SlipView } from '@wardkeep/operator';
import {
  encodePaperCode,
  identityInputOf,
  inviteIdField,
  inviteKeyOf,
  LINK_CHARACTERS,
  lookupId,
  type Membership,
  publicKeyText,
  slipDigestOf,
} from '@wardkeep/protocol/internal';
import { AuditRepository } from '../../platform/audit/audit.repository.js';
import { Clock } from '../../platform/clock/clock.js';
import { RNG } from '../../platform/clock/rng.js';
import { Database } from '../../platform/database/index.js';
import type { OperatorCaller } from '../../platform/http/index.js';
import { SerialQueue } from '../../platform/tasks/serial-queue.js';
import { InvitesRepository } from '../federation/invites/invites.repository.js';
import { InvitesService, statusOf } from '../federation/invites/invites.service.js';
import { FederationService } from '../membership/federation.service.js';
import { VersionFloorService } from '../peers/version-floor.service.js';
import { StatementService } from '../statements/statement.service.js';
import { MemberStoreService } from './member-store.service.js';
import { canonicalOf, isForPresentName, type Member, type Slip } from './member.js';

const DAY_MS = 86_400_000;
/** A slip with less time left is not worth printing again. */
const REPRINT_MS = 30 * DAY_MS;

/** More addresses would not fit the link anyway. */
const MAX_URLS = 12;

type OpenSlip = Slip & { readonly expiresAt: number };

/** Makes and revokes slips: invites that admit only one member (docs/protocol/membership.md#slips). */
@Injectable()
export class SlipService {
  /** One Argon2id at a time, and no second slip for a request that is repeated while the first runs. */
  readonly #turns = new SerialQueue();

  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly floor: VersionFloorService,
    private readonly statements: StatementService,
    private readonly invites: InvitesService,
    private readonly inviteRows: InvitesRepository,
    private readonly members: MemberStoreService,
    private readonly audit: AuditRepository,
    @Inject(RNG) private readonly rng: Rng,
  ) {}

  /**
   * Returns her open slip, or makes one.
   *
   * @throws ProblemError MEMBER_NOT_FOUND, GUARDIAN_OUTDATED, STATEMENTS_TOO_FAST, and as `InvitesService.requireOpen`.
   */
  get(operator: OperatorCaller, memberId: string, { isLost }: SlipRequest): Promise<SlipView> {
    return this.#turns.run(async () => {
      const member = await this.members.get(this.db, memberId);
      // First, because a lost slip must stop working even if no new one can be made.
      if (isLost) await this.#revokeLost(operator, member);
      const { membership, home } = await this.invites.requireOpen();
      const slip =
        (await this.#listOpen(member)).findLast(
          (each) => isForPresentName(member, each) && each.expiresAt > this.clock.now() + REPRINT_MS,
        ) ?? (await this.#make(operator, member, membership));
      const invite = await this.invites.contentOf(membership, decodeBase64url(slip.token), slip.expiresAt);
      const paper = {
        kind: 'slip',
        owner: identityInputOf(member.identity),
        phone: member.phone ?? undefined,
      } as const;
      // A client needs only one guardian that responds, and the link has to fit a QR code.
      for (let urls = Math.min(invite.guardianUrls.length, MAX_URLS); ; urls--) {
        const code = encodePaperCode({
          ...paper,
          invite: { ...invite, guardianUrls: invite.guardianUrls.slice(0, urls) },
        });
        const link = `${home}/#${code}`;
        if (link.length <= LINK_CHARACTERS || urls <= 1) return { code, link, expiresAt: slip.expiresAt };
      }
    });
  }

  /** Revokes a member's open slips, except those that stay right, and then changes her. No slip is made in between. */
  revokeBefore(
    operator: OperatorCaller,
    memberId: string,
    stays: (slip: Slip, before: Member) => boolean,
    change: () => Promise<void>,
  ): Promise<void> {
    return this.#turns.run(async () => {
      const member = await this.members.get(this.db, memberId);
      await this.#revoke(operator, { slips: member.slips.filter((slip) => !stays(slip, member)) });
      await change();
    });
  }

  /** Also revokes the used slips for her present name, or for any if that has none, since a finder may have used one. */
  async #revokeLost(operator: OperatorCaller, member: Member): Promise<void> {
    await this.#revoke(operator, member);
    const present = member.slips.filter((slip) => isForPresentName(member, slip));
    for (const { inviteId } of present.length > 0 ? present : member.slips) {
      const invite = await this.inviteRows.find(inviteId);
      if (invite?.revokedAt === null) await this.invites.revoke(operator, inviteId);
    }
  }

  async #revoke(operator: OperatorCaller, member: Pick<Member, 'slips'>): Promise<void> {
    for (const { inviteId } of await this.#listOpen(member)) await this.invites.revoke(operator, inviteId);
  }

  async #listOpen({ slips }: Pick<Member, 'slips'>): Promise<OpenSlip[]> {
    const open: OpenSlip[] = [];
    for (const slip of slips) {
      const invite = await this.inviteRows.find(slip.inviteId);
      if (invite !== null && statusOf(invite, this.clock.now()) === 'open')
        open.push({ ...slip, expiresAt: invite.expiresAt });
    }
    return open;
  }

  async #make(operator: OperatorCaller, { memberId, identity }: Member, membership: Membership): Promise<OpenSlip> {
    await this.floor.ensure();
    const token = this.rng.bytes(16);
    const id = await lookupId(canonicalOf(identity), decodeBase64url(membership.federationId));
    const identityDigest = slipDigestOf(token, id);
    id.fill(0);
    const inviteId = inviteIdField.parse(encodeBase64url(this.rng.bytes(16)));
    const expiresAt = this.clock.now() + MEMBER_LIST.slipDays * DAY_MS;
    const statement = await this.federation.sign('invite', {
      inviteId,
      tokenKey: publicKeyText(inviteKeyOf(token)),
      uses: 1,
      expiresAt,
      quotaBytes: Math.max(newInvite.parse({}).quotaBytes, membership.policies.payloadBytes),
      identityDigest,
    });
    const slip = { inviteId, token: encodeBase64url(token), identity };
    await this.statements.publish(statement, undefined, async (tx) => {
      const member = await this.members.get(tx, memberId);
      await this.members.save(tx, { ...member, slips: [...member.slips, slip] });
      await this.audit.record(tx, operator, 'invite.create', inviteId);
    });
    return { ...slip, expiresAt };
  }
}
