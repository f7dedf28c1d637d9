import { Inject, Injectable } from '@nestjs/common';
import { CryptoError, encodeBase64url, type Rng, utf8 } from '@wardkeep/crypto/internal';
import { Clock } from '../../platform/clock/clock.js';
import { RNG } from '../../platform/clock/rng.js';
import type { Reads, Tx } from '../../platform/database/index.js';
import { Keystore } from '../../platform/keystore/keystore.js';
import { LOG, type Log } from '../../platform/logging/logger.js';
import { type EpochContents, HoldsEpochContents, reseal } from '../membership/epoch-contents.js';
import { FederationService } from '../membership/federation.service.js';
import { memberProblem } from './member-problems.js';
import { canonicalOf, type Member, memberDetails, type MemberDetails, type Person } from './member.js';
import { MemberRepository, type MemberRow } from './member.repository.js';

/** The only access to members' details, which are encrypted at rest. */
@Injectable()
@HoldsEpochContents()
export class MemberStoreService implements EpochContents {
  constructor(
    private readonly clock: Clock,
    private readonly keystore: Keystore,
    private readonly federation: FederationService,
    private readonly rows: MemberRepository,
    @Inject(RNG) private readonly rng: Rng,
    @Inject(LOG) private readonly log: Log,
  ) {}

  /** In the order of addition. */
  async list(reader: Reads): Promise<Member[]> {
    return (await this.rows.list(reader)).flatMap((row) => this.#open(row) ?? []);
  }

  async listNamesakes(reader: Reads, { identity }: Person): Promise<Member[]> {
    return (await this.rows.listByName(reader, this.#tagOf(identity))).flatMap((row) => this.#open(row) ?? []);
  }

  /** @throws ProblemError MEMBER_NOT_FOUND */
  async get(reader: Reads, memberId: string): Promise<Member> {
    const row = await this.rows.find(reader, memberId);
    const member = row && this.#open(row);
    if (member === null) throw memberProblem('MEMBER_NOT_FOUND', 'no member with this id');
    return member;
  }

  /** @returns The new member's id. */
  async add(tx: Tx, person: Person, position: number): Promise<string> {
    const memberId = encodeBase64url(this.rng.bytes(16));
    const columns = await this.#seal(tx, memberId, { ...person, slips: [] });
    await this.rows.insert(tx, { member_id: memberId, position, added_at: this.clock.now(), ...columns });
    return memberId;
  }

  /** The member must have been read in this transaction. */
  async save(tx: Tx, member: Member): Promise<void> {
    await this.rows.update(tx, member.memberId, await this.#seal(tx, member.memberId, member));
  }

  async reencrypt(tx: Tx, toEpoch: number, limit: number): Promise<number> {
    const rows = await this.rows.listSealedBefore(tx, toEpoch, limit);
    for (const { member_id: memberId, name_tag, sealed, epoch } of rows) {
      const anew = reseal(this.keystore, contextOf(memberId), sealed, epoch, toEpoch);
      await this.rows.update(tx, memberId, { name_tag, sealed: anew, epoch: toEpoch });
    }
    return rows.length;
  }

  /** Members are re-encrypted in each epoch, so only a departed guardian has any left to drop. */
  async drop(tx: Tx, epoch: number): Promise<void> {
    await this.rows.dropOfEpoch(tx, epoch);
  }

  async #seal(tx: Tx, memberId: string, { identity, phone, slips, earlier }: MemberDetails) {
    const membership = await this.federation.current();
    this.federation.self(membership);
    const { epoch } = membership.current;
    await this.federation.requireEpoch(tx, epoch);
    const plain = utf8(JSON.stringify({ identity, phone, slips, earlier }));
    const sealed = this.keystore.encryptAtRest(epoch, contextOf(memberId), plain);
    plain.fill(0);
    return { name_tag: this.#tagOf(identity), sealed, epoch };
  }

  /** A damaged row is left out, so that it hides nobody else. */
  #open({ member_id: memberId, sealed, epoch, added_at: addedAt }: MemberRow): Member | null {
    try {
      const text = this.keystore.decryptTextAtRest(epoch, contextOf(memberId), sealed);
      return { ...memberDetails.parse(JSON.parse(text)), memberId, addedAt };
    } catch (error) {
      if (!(error instanceof CryptoError)) throw error;
      this.log.error({ err: error, memberId }, 'a row of the member list is damaged: add that member again');
      return null;
    }
  }

  #tagOf(identity: Person['identity']): Uint8Array {
    return this.keystore.lookupHmac(utf8(`members/name_tag/${canonicalOf(identity)}`));
  }
}

const contextOf = (memberId: string): string => `members/sealed/${memberId}`;
