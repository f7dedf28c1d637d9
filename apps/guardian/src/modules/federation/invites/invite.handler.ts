import { Injectable } from '@nestjs/common';
import type { GuardianStatement, ParsedStatement } from '@wardkeep/protocol/internal';
import type { Tx } from '../../../platform/database/index.js';
import { FederationService } from '../../membership/federation.service.js';
import {
  type ApplyContext,
  HandlesStatement,
  type StatementBound,
  type StatementHandler,
} from '../../statements/statement-handler.js';
import { InvitesRepository } from './invites.repository.js';
import { inviteProblem } from './invite-problems.js';

/** Limit on one guardian's invites, and on its revocations: enough for a slip for each of its members. */
const PER_MONTH: readonly StatementBound[] = [{ per: 'signer', max: 3000, withinSeconds: 30 * 24 * 3600 }];

/** Accepts any guardian's invites. They are urgent, because the recipient presents one to all nodes at once. */
@Injectable()
@HandlesStatement({ type: 'invite', shared: true, urgent: true, event: 'invites', bounds: PER_MONTH })
export class InviteHandler implements StatementHandler<'invite'> {
  constructor(
    private readonly federation: FederationService,
    private readonly invites: InvitesRepository,
  ) {}

  verify(statement: ParsedStatement<'invite'>): Promise<GuardianStatement<'invite'>> {
    return this.federation.verify(statement, 'invite');
  }

  async apply(tx: Tx, { body, by }: GuardianStatement<'invite'>): Promise<void> {
    const { inviteId, tokenKey, uses, quotaBytes, expiresAt, issuedAt, identityDigest = null } = body;
    const row = { inviteId, uses, quotaBytes, expiresAt, used: 0, createdAt: issuedAt, revokedAt: null, label: null };
    await this.invites.insert(tx, { ...row, identityDigest, issuerIndex: by.index }, tokenKey);
  }
}

/** Accepts invite revocations. Any guardian may revoke any invite. */
@Injectable()
@HandlesStatement({ type: 'invite-revocation', shared: true, urgent: true, event: 'invites', bounds: PER_MONTH })
export class InviteRevocationHandler implements StatementHandler<'invite-revocation'> {
  constructor(
    private readonly federation: FederationService,
    private readonly invites: InvitesRepository,
  ) {}

  async verify(statement: ParsedStatement<'invite-revocation'>): Promise<GuardianStatement<'invite-revocation'>> {
    const verified = await this.federation.verify(statement, 'invite-revocation');
    if ((await this.invites.find(verified.body.inviteId)) !== null) return verified;
    throw inviteProblem('INVITE_NOT_FOUND', 'no invite with this id');
  }

  async apply(
    tx: Tx,
    { body }: GuardianStatement<'invite-revocation'>,
    { receivedAt }: Pick<ApplyContext, 'receivedAt'>,
  ): Promise<void> {
    await this.invites.revoke(tx, body.inviteId, receivedAt);
  }
}
