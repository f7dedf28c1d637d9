import { Injectable } from '@nestjs/common';
import {
  type AddedRow,
  findLikeness,
  matchListedMembers,
  MEMBER_LIST,
  type MemberView,
  type NewMember,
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
import { canonicalOf, earlierIdentitiesOf, isForPresentName, type Member, parsePerson, type Person } from './member.js';
import { MemberRepository } from './member.repository.js';
import { IDS_AT_ONCE, type Protection, ProtectionService } from './protection.service.js';
import { SlipService } from './slip.service.js';

interface ValidRow {
  readonly person: Person;
  readonly isNamesake: boolean | undefined;
}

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
  async add(operator: OperatorCaller, typed: readonly NewMember[]): Promise<AddedRow[]> {
    const parsed = await Promise.all(
      typed.map(({ isNamesake, ...row }) =>
        parsePerson(row, this.clock.now()).then((person) => ({ person, isNamesake }), refusalOf),
      ),
    );
    return this.db.write(async (tx) => {
      const valid = parsed.flatMap((each) => ('outcome' in each ? [] : each));
      const known = await this.#findKnown(tx, valid);
      const rows: AddedRow[] = [];
      for (const each of parsed)
        rows.push('outcome' in each ? each : await this.#addOne(tx, each, known[valid.indexOf(each)]));
      const added = rows.filter(({ outcome }) => outcome === 'added').length;
      if (valid.length > 0) await this.audit.record(tx, operator, 'member.add', String(added));
      return rows;
    });
  }

  /** For each row, the member that she was before this request. */
  async #findKnown(tx: Tx, rows: readonly ValidRow[]): Promise<(Member | undefined)[]> {
    const renamed = (await this.members.list(tx)).flatMap((member) =>
      earlierIdentitiesOf(member).map((identity) => ({ member, canonical: canonicalOf(identity) })),
    );
    const compared = [];
    for (const { person, isNamesake } of rows) {
      const sought = canonicalOf(person.identity);
      const earlier = renamed.filter(({ canonical }) => canonical === sought).map(({ member }) => member);
      const namesakes = [...(await this.members.listNamesakes(tx, person)), ...earlier];
      compared.push({ phone: person.phone, isNamesake, namesakes });
    }
    return matchListedMembers(compared);
  }

  async #addOne(tx: Tx, row: ValidRow, listed: Member | undefined): Promise<AddedRow> {
    const { person } = row;
    const known = listed ?? (await this.#findRepeated(tx, row));
    if (known !== undefined) {
      if (known.phone === null && person.phone !== null) await this.members.save(tx, { ...known, phone: person.phone });
      const hasOtherNumber = known.phone !== null && person.phone !== null && known.phone !== person.phone;
      return { outcome: 'known', memberId: known.memberId, ...(hasOtherNumber && { hasOtherNumber }) };
    }
    if ((await this.rows.count(tx)) >= MEMBER_LIST.most)
      return refusalOf(memberProblem('MEMBER_LIST_FULL', `a guardian lists at most ${MEMBER_LIST.most} members`));
    return { outcome: 'added', memberId: await this.members.add(tx, person, (await this.rows.lastPosition(tx)) + 1) };
  }

  /** The member whom an earlier row of the same request has added. Within one list, two numbers are two people. */
  async #findRepeated(tx: Tx, { person, isNamesake }: ValidRow): Promise<Member | undefined> {
    const namesakes = await this.members.listNamesakes(tx, person);
    return (
      namesakes.find(({ phone }) => phone === person.phone) ??
      namesakes.find(({ phone }) => person.phone === null || (phone === null && isNamesake !== true))
    );
  }

  /**
   * Changes her details, and revokes an open slip for another name, or one that may have been sent to another number.
   *
   * @throws ProblemError MEMBER_NOT_FOUND, and as `parsePerson`.
   */
  async change(operator: OperatorCaller, memberId: string, typed: TypedMember): Promise<MemberView> {
    const person = await parsePerson(typed, this.clock.now());
    const save = async (tx: Tx): Promise<void> => {
      const before = await this.members.get(tx, memberId);
      const earlier = earlierIdentitiesOf({
        ...before,
        ...person,
        earlier: [...(before.earlier ?? []), before.identity],
      });
      await this.members.save(tx, { ...before, ...person, ...(earlier.length > 0 && { earlier }) });
      await this.audit.record(tx, operator, 'member.change', memberId);
    };
    await this.slips.revokeBefore(
      operator,
      memberId,
      (slip, { phone }) => isForPresentName(person, slip) && (phone === null || phone === person.phone),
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
  const hasOtherContact = phone !== null && items.some((item) => item.canBeWarned && !item.numbers.includes(phone));
  const earlierIdentities = earlierIdentitiesOf(member);
  return {
    memberId,
    identity,
    phone,
    addedAt,
    slip: newest === undefined ? null : { status: slipStatusOf(newest, now), expiresAt: newest.expiresAt },
    isProtected: items.some(({ isProtected }) => isProtected),
    hasHeir: items.some(({ hasHeir }) => hasHeir),
    canBeWarned: items.some(({ canBeWarned }) => canBeWarned),
    ...(hasOtherContact && { hasOtherContact }),
    ...(earlierIdentities.length > 0 && { earlierIdentities }),
    ...(former !== undefined && { formerIdentity: former.identity }),
  };
}

/** A used slip stays used after it expires. */
function slipStatusOf(invite: InviteRow, now: number): NonNullable<MemberView['slip']>['status'] {
  const status = statusOf(invite, now);
  return status === 'used-up' || (invite.used > 0 && status !== 'revoked') ? 'used' : status;
}

function refusalOf(error: unknown): AddedRow {
  if (!(error instanceof ProblemError)) throw error;
  return { outcome: 'refused', code: error.code, detail: error.message };
}
