import { Injectable } from '@nestjs/common';
import {
  identityInputOf,
  isProtocolError,
  LIMITS,
  openDeathNotice,
  verifyDeathNotice,
  type ClaimParcel,
  type GuardianStatement,
  type Membership,
  type ParsedStatement,
} from '@wardkeep/protocol/internal';
import type { Tx } from '../../../platform/database/index.js';
import { Keystore } from '../../../platform/keystore/keystore.js';
import { FederationService } from '../../membership/federation.service.js';
import {
  HandlesStatement,
  type AcceptContext,
  type ApplyContext,
  type StatementHandler,
} from '../../statements/statement-handler.js';
import { ClaimIdentityService } from '../../claims/identity/claim-identity.service.js';
import { DeathQuestionService } from './death-question.service.js';

type Notice = GuardianStatement<'death-notice'>;
/** A notice with the deceased's lookup tag, which is null if this node cannot read the identity. */
type ReadNotice = Notice & { readonly lookupTag: Uint8Array | null };

/** Accepts death notices. Neither the result nor the timing reveals whether the person has a backup. */
@Injectable()
@HandlesStatement({
  type: 'death-notice',
  shared: true,
  urgent: true,
  event: 'log',
  bounds: [{ per: 'signer', max: 64, withinSeconds: LIMITS.deathNoticeRestSeconds }],
})
export class DeathNoticeHandler implements StatementHandler<'death-notice'> {
  constructor(
    private readonly keystore: Keystore,
    private readonly federation: FederationService,
    private readonly identities: ClaimIdentityService,
    private readonly questions: DeathQuestionService,
  ) {}

  async verify(statement: ParsedStatement<'death-notice'>, { wire }: AcceptContext): Promise<ReadNotice> {
    const parcels = wire.parcels ?? [];
    const membership = await this.federation.current();
    const notice = verifyDeathNotice(statement, parcels, membership);
    membership.requireCurrent(notice.by.configId);
    return Object.assign(notice, { lookupTag: await this.findTag(notice, parcels, membership) });
  }

  async apply(tx: Tx, { id, lookupTag }: ReadNotice, context: ApplyContext): Promise<void> {
    await this.questions.begin(tx, id, lookupTag, context);
  }

  private async findTag(
    notice: Notice,
    parcels: readonly ClaimParcel[],
    { current }: Membership,
  ): Promise<Uint8Array | null> {
    const index = this.federation.findSelf(current)?.index;
    const parcel = parcels.find((each) => each.index === index);
    if (index === undefined || parcel === undefined) return null;
    const own = { index, keyPair: this.keystore.openingKeys(current.epoch), sealed: parcel.sealed };
    try {
      const { identity, nonce } = await openDeathNotice(notice, current, own);
      const found = await this.identities.compare(identityInputOf(identity), notice.body.identityDigest, nonce);
      if (found === null) return null;
      const tag = this.keystore.lookupHmac(found);
      found.fill(0);
      return tag;
    } catch (error) {
      // Sealed details are untrusted input.
      if (!isProtocolError(error)) throw error;
      return null;
    }
  }
}
