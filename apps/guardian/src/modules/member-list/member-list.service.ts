import { Injectable } from '@nestjs/common';
import {
  type AddedRow,
  findLikeness,
  MEMBER_LIST,
  type MemberView,
  type SimilarMember,
  type TypedMember,
} from '@wardkeep/operator';
import { AuditRepository } from '../../platform/audit/audit.repository.js';
import { Clock } from '../../platform/clock/clock.js';
import { Database, type Tx } from '../../platform/database/index.js';
import type { OperatorCaller } from '../../platform/http/index.js';
import { ProblemError } from '../../platform/problem/index.js';
import { type InviteRow, InvitesRepository } from '../federation/invites/invites.repository.js';
import { statusOf } from '../federation/invites/invites.service.js';
import { memberProblem } from './member-problems.js';
import { MemberStoreService } from './member-store.service.js';
import { canonicalOf, isForPresentName, type Member, parsePerson, type Person } from './member.js';
import { MemberRepository } from './member.repository.js';
import { IDS_AT_ONCE, type Protection, ProtectionService } from './protection.service.js';
import { SlipService } from './slip.service.js';

/** The people whom this guardian has invited by name. No other guardian gets the list. */
@Injectable()
export class MemberListService {
  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly audit: AuditRepository,
    private readonly invites: InvitesRepository,
    private readonly rows: MemberRepository,
    private readonly members: MemberStoreService,
    private readonly slips: SlipService,
    private readonly protection: ProtectionService,
  ) {}

  async list(): Promise<MemberView[]> {
    return this.#describe(await this.members.list(this.db));
  }

  /** Adds the rows that are valid and new, so a list can be pasted again. */
  async add(operator: OperatorCaller, typed: readonly TypedMember[]): Promise<AddedRow[]> {
    const parsed = await Promise.all(typed.map((row) => parsePerson(row, this.clock.now()).catch(refusalOf)));
    return this.db.write(async (tx) => {
      const rows: AddedRow[] = [];
      for (const each of parsed) rows.push('outcome' in each ? each : await this.#addOne(tx, each));
      const added = rows.filter(({ outcome }) => outcome === 'added').length;
      if (rows.some(({ outcome }) => outcome !== 'refused'))
        await this.audit.record(tx, operator, 'member.add', String(added));
      return rows;
    });
  }

  /** Many papers say 1 January, so two members can have one identity. Only their numbers tell them apart. */
  async #addOne(tx: Tx, person: Person): Promise<AddedRow> {
    const namesakes = await this.members.listNamesakes(tx, person);
    const known =
      namesakes.find(({ phone }) => phone === person.phone) ??
      namesakes.find(({ phone }) => phone === null || person.phone === null);
    if (known !== undefined) {
      if (known.phone === null && person.phone !== null) await this.members.save(tx, { ...known, phone: person.phone });
      return { outcome: 'known', memberId: known.memberId };
    }
    if ((await this.rows.count(tx)) >= MEMBER_LIST.most)
      return refusalOf(memberProblem('MEMBER_LIST_FULL', `a guardian lists at most ${MEMBER_LIST.most} members`));
    return { outcome: 'added', memberId: await this.members.add(tx, person, (await this.rows.lastPosition(tx)) + 1) };
  }

  /**
   * Changes her details, and revokes an open slip for another name.
   *
   * @throws ProblemError MEMBER_NOT_FOUND, and as `parsePerson`.
   */
  async change(operator: OperatorCaller, memberId: string, typed: TypedMember): Promise<MemberView> {
    const person = await parsePerson(typed, this.clock.now());
    const save = async (tx: Tx): Promise<void> => {
      await this.members.save(tx, { ...(await this.members.get(tx, memberId)), ...person });
      await this.audit.record(tx, operator, 'member.change', memberId);
    };
    await this.slips.revokeBefore(
      operator,
      memberId,
      (slip) => isForPresentName(person, slip),
      () => this.db.write(save),
    );
    const [view] = await this.#describe([await this.members.get(this.db, memberId)]);
    if (view === undefined) throw new Error('a member has no view');
    return view;
  }

  /** @throws ProblemError MEMBER_NOT_FOUND */
  erase(operator: OperatorCaller, memberId: string): Promise<void> {
    const drop = async (tx: Tx): Promise<void> => {
      await this.rows.drop(tx, memberId);
      await this.audit.record(tx, operator, 'member.erase', memberId);
    };
    return this.slips.revokeBefore(
      operator,
      memberId,
      () => false,
      () => this.db.write(drop),
    );
  }

  /** The members with a standing item under a name like this one, closest first. */
  async listSimilar(claimed: Person['identity']): Promise<SimilarMember[]> {
    const sought = canonicalOf(claimed);
    const alike = (await this.members.list(this.db)).flatMap(({ memberId, slips }) =>
      slips.flatMap((slip) => {
        const likeness = findLikeness(sought, canonicalOf(slip.identity));
        return likeness === null || likeness.differs.length === 0 ? [] : [{ memberId, slip, ...likeness }];
      }),
    );
    const standing = await this.protection.findEach(alike.map(({ slip }) => slip));
    return alike
      .filter(({ slip }) => standing.has(slip.inviteId))
      .toSorted((a, b) => b.score - a.score)
      .filter(({ memberId }, at, all) => all.findIndex((other) => other.memberId === memberId) === at)
      .slice(0, MEMBER_LIST.similar)
      .map(({ memberId, slip, differs }) => ({ memberId, identity: slip.identity, differs }));
  }

  async #describe(members: readonly Member[]): Promise<MemberView[]> {
    const slips = members.flatMap((member) => member.slips);
    const invites = new Map<string, InviteRow>();
    for (let at = 0; at < slips.length; at += IDS_AT_ONCE) {
      const inviteIds = slips.slice(at, at + IDS_AT_ONCE).map(({ inviteId }) => inviteId);
      for (const invite of await this.invites.findEach(this.db, inviteIds)) invites.set(invite.inviteId, invite);
    }
    const standing = await this.protection.findEach(slips);
    return members.map((member) => viewOf(member, invites, standing, this.clock.now()));
  }
}

function viewOf(
  member: Member,
  invites: ReadonlyMap<string, InviteRow>,
  standing: ReadonlyMap<string, readonly Protection[]>,
  now: number,
): MemberView {
  const { memberId, identity, phone, addedAt, slips } = member;
  const present = slips.filter((slip) => isForPresentName(member, slip));
  const newest = invites.get(present.at(-1)?.inviteId ?? '');
  const enrolled = slips.filter(({ inviteId }) => standing.has(inviteId));
  const items = enrolled.flatMap(({ inviteId }) => standing.get(inviteId) ?? []);
  const former = enrolled.some((slip) => present.includes(slip)) ? undefined : enrolled.at(-1);
  return {
    memberId,
    identity,
    phone,
    addedAt,
    slip: newest === undefined ? null : { status: slipStatusOf(newest, now), expiresAt: newest.expiresAt },
    isProtected: items.some(({ isProtected }) => isProtected),
    hasHeir: items.some(({ hasHeir }) => hasHeir),
    canBeWarned: items.some(({ canBeWarned }) => canBeWarned),
    ...(former !== undefined && { formerIdentity: former.identity }),
  };
}

/** A used slip stays used after it expires. */
function slipStatusOf(invite: InviteRow, now: number): NonNullable<MemberView['slip']>['status'] {
  const status = statusOf(invite, now);
  return invite.used > 0 || status === 'used-up' ? 'used' : status;
}

function refusalOf(error: unknown): AddedRow {
  if (!(error instanceof ProblemError)) throw error;
  return { outcome: 'refused', code: error.code, detail: error.message };
}
