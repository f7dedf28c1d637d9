// @tier ci
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { decodeBase64url, encodeBase64url } from '@wardkeep/crypto/internal';
import { MEMBER_LIST, type NewMember, type TypedMember } from '@wardkeep/operator';
import {
  type BackupToSeal,
  EMPTY_PLAN,
  inviteKeyOf,
  lookupId,
  normalizeIdentity,
  parsePaperCode,
  signInviteUse,
  slipSaltOf,
} from '@wardkeep/protocol/internal';
import type { Database } from '../../platform/database/index.js';
import type { OperatorCaller } from '../../platform/http/index.js';
import { codeOf } from '../../testing/claimants.fixture.js';
import { describeOnBothEngines } from '../../testing/databases.js';
import { FakeClock } from '../../testing/fake-clock.js';
import { heldPayload } from '../../testing/held-payload.js';
import { foundNode, startNodeUnderTest } from '../../testing/node-under-test.js';
import { findRow, insertRow, updateRows } from '../../testing/tables.js';
import { CommitService } from '../backups/enrolment/commit.service.js';
import { NoOwnerChannelsModule } from '../backups/enrolment/enrolment-node.fixture.js';
import {
  backupIdOf,
  commitOf,
  EPOCHS,
  NOW,
  originOf,
  othersOf,
  ownerStatement,
  sealFor,
  stageOf,
} from '../backups/enrolment/enrolment.fixture.js';
import { StagingService } from '../backups/enrolment/staging.service.js';
import { AppHomeService } from '../federation/app-home/app-home.service.js';
import { InvitesRepository } from '../federation/invites/invites.repository.js';
import { VersionFloorService, floorProblem } from '../peers/version-floor.service.js';
import { StatementService } from '../statements/statement.service.js';
import { MemberListModule } from './member-list.module.js';
import { MemberListService } from './member-list.service.js';
import { SlipService } from './slip.service.js';

const DAY = 86_400_000;
const OPERATOR: OperatorCaller = { kind: 'operator', name: 'console', role: 'admin', via: 'console' };
const GRACE = { surname: 'Achieng', givenNames: 'Grace', dateOfBirth: '1970-01-01' };
const MARRIED = { ...GRACE, surname: 'Otieno' };
const PETER = { surname: 'Kamau', givenNames: 'Peter', dateOfBirth: '1965-06-12' };
const [NUMBER, OTHER_NUMBER] = ['+254712345678', '+254722000111'];

const numbered = (count: number, from = 0): TypedMember[] =>
  Array.from({ length: count }, (_, at) => ({
    ...PETER,
    dateOfBirth: new Date((from + at) * DAY).toISOString().slice(0, 10),
  }));

describeOnBothEngines('when a guardian lists her members', (databases) => {
  const federation = EPOCHS[0]![1]({ openEnrolment: false });
  let db: Database;
  let clock: FakeClock;
  let node: Awaited<ReturnType<typeof startNodeUnderTest>>;
  let members: MemberListService;

  beforeEach(async () => {
    db = await databases.open();
    clock = new FakeClock(NOW);
    await foundNode(db, federation);
    node = await startNodeUnderTest(db, clock, { imports: [MemberListModule, NoOwnerChannelsModule] });
    node.get(AppHomeService).find = async () => ({ url: 'https://app.example' }) as never;
    members = node.get(MemberListService);
  });
  afterEach(() => node.stop());

  async function add(person: NewMember): Promise<string> {
    const [row] = await members.add(OPERATOR, [person]);
    if (row === undefined || row.outcome === 'refused') throw new Error(JSON.stringify(row));
    return row.memberId;
  }
  const slipOf = (memberId: string, isLost = false) => node.get(SlipService).get(OPERATOR, memberId, { isLost });
  const tokenOf = async (memberId: string, isLost = false) =>
    parsePaperCode((await slipOf(memberId, isLost)).link).invite.enrolmentToken!;
  const viewOf = async (memberId: string) => (await members.list()).find((each) => each.memberId === memberId)!;

  async function openInvite(): Promise<Uint8Array> {
    const token = new Uint8Array(16).fill(7);
    const ids = { invite_id: 'A'.repeat(22), token_key: encodeBase64url(inviteKeyOf(token).publicKey) };
    const row = { ...ids, issuer_index: 2, uses: 9, quota_bytes: 500_000, created_at: NOW, expires_at: NOW + DAY };
    await db.write((tx) => insertRow(tx, 'invites', row));
    return token;
  }

  const idOf = (person: TypedMember) =>
    lookupId(normalizeIdentity(person, NOW).canonical, decodeBase64url(federation.config.federationId));

  /** @returns `ok` or the refusal's code. */
  const enrol = (
    key: string,
    person: TypedMember,
    token: Uint8Array | null,
    { isCommitted = true, ...changes }: Partial<BackupToSeal> & { isCommitted?: boolean } = {},
  ) =>
    codeOf(async () => {
      const id = await idOf(person);
      const sealed = await sealFor(federation, key, { lookupId: id, ...changes });
      const { payload, ...head } = stageOf(sealed);
      const { federationId, header } = sealed.manifest.body;
      const invite = token && { invite: signInviteUse(token, federationId, header.ownerKey, slipSaltOf(id)) };
      const own = await node.get(StagingService).stage({ ...head, ...invite }, heldPayload(payload));
      const commit = commitOf(federation, key, sealed, { own, others: othersOf(federation) });
      if (isCommitted) await node.get(CommitService).commit({ commit, absentParcels: [] });
    });

  it('adds each good row once, and names the cause of each bad one', async () => {
    const rows = [
      { ...GRACE, phone: '+254 712 345678' },
      { ...PETER, dateOfBirth: '1965-02-30' },
      { ...PETER, phone: '0712' },
      { ...PETER, surname: '', givenNames: ' ' },
      { ...PETER, surname: 'K'.repeat(300) },
      PETER,
      { ...GRACE, surname: 'GRACE', givenNames: 'achieng' },
    ];
    const outcomes = async () =>
      (await members.add(OPERATOR, rows)).map((row) => ('code' in row ? row.code : row.outcome));
    const refusals = ['IDENTITY_DATE_INVALID', 'PHONE_INVALID', 'IDENTITY_MALFORMED', 'IDENTITY_MALFORMED'];
    expect(await outcomes()).toEqual(['added', ...refusals, 'added', 'known']);
    expect(await outcomes()).toEqual(['known', ...refusals, 'known', 'known']);
    expect(await members.list()).toMatchObject([
      { identity: GRACE, phone: NUMBER, slip: null, isProtected: false },
      { identity: PETER, phone: null },
    ]);
  });

  it('gives a member her first number, and keeps apart a namesake whom the guardian has confirmed', async () => {
    const grace = await add(GRACE);
    expect(await add({ ...GRACE, phone: NUMBER })).toBe(grace);
    const namesake = await add({ ...GRACE, phone: OTHER_NUMBER, isNamesake: true });
    expect(await add({ ...GRACE, phone: OTHER_NUMBER, isNamesake: true })).toBe(namesake);
    expect(await add({ ...GRACE, phone: OTHER_NUMBER })).toBe(namesake);
    await enrol('grace', GRACE, await tokenOf(grace));
    expect(await members.list()).toMatchObject([
      { phone: NUMBER, isProtected: true },
      { phone: OTHER_NUMBER, isProtected: false },
    ]);
  });

  it('adds nobody again after a corrected number or name, unless one list has both', async () => {
    const [hers, mistyped] = [NUMBER, OTHER_NUMBER].map((phone) => ({ ...GRACE, phone })) as [NewMember, NewMember];
    const grace = await add(mistyped);
    expect(await members.add(OPERATOR, [hers])).toEqual([{ outcome: 'known', memberId: grace, hasOtherNumber: true }]);
    await members.change(OPERATOR, grace, hers);
    expect(await add(mistyped)).toBe(grace);
    await members.change(OPERATOR, grace, { ...MARRIED, phone: NUMBER });
    await slipOf(grace);
    for (const row of [hers, mistyped, GRACE]) expect(await add(row)).toBe(grace);
    expect(await members.list()).toMatchObject([{ identity: MARRIED, phone: NUMBER, earlierIdentities: [GRACE] }]);
    const both = [mistyped, hers, { ...PETER, phone: NUMBER }, { ...PETER, phone: OTHER_NUMBER }, PETER];
    const outcomes = async () => (await members.add(OPERATOR, both)).map(({ outcome }) => outcome);
    expect(await outcomes()).toEqual(['added', 'known', 'added', 'added', 'known']);
    expect(await outcomes()).not.toContain('added');
  });

  it('lists a full list in order, and refuses only the rows beyond it', async () => {
    const { most, rowsPerRequest } = MEMBER_LIST;
    for (let from = 0; from < most; from += rowsPerRequest) await members.add(OPERATOR, numbered(rowsPerRequest, from));
    expect(await members.add(OPERATOR, numbered(2, most - 1))).toMatchObject([
      { outcome: 'known' },
      { code: 'MEMBER_LIST_FULL' },
    ]);
    expect((await members.list()).map(({ identity }) => identity)).toEqual(numbered(most));
  });

  it('makes one slip for repeated requests, which fills in her name and number and lasts a year', async () => {
    const grace = await add({ ...GRACE, phone: NUMBER });
    const [slip, again] = await Promise.all([slipOf(grace), slipOf(grace)]);
    expect(again).toEqual(slip);
    expect(slip.link).toBe(`https://app.example/#${slip.code}`);
    expect(parsePaperCode(slip.code)).toMatchObject({ kind: 'slip', owner: GRACE, phone: NUMBER });
    expect((await viewOf(grace)).slip).toEqual({ status: 'open', expiresAt: NOW + 366 * DAY });
    clock.time += 350 * DAY;
    expect((await slipOf(grace)).expiresAt).toBe(clock.time + 366 * DAY);
  });

  it('signs no slip while guardians are below the version floor', async () => {
    node.get(VersionFloorService).ensure = () => Promise.reject(floorProblem('GUARDIAN_OUTDATED'));
    expect(await codeOf(async () => slipOf(await add(GRACE)))).toBe('GUARDIAN_OUTDATED');
    expect(await findRow(db, 'invites', {})).toBeNull();
  });

  it('refuses a neighbour her name, at first, by renaming and in a further backup, and keeps his slip', async () => {
    const token = await tokenOf(await add(PETER));
    expect(await enrol('peter', GRACE, token)).toBe('INVITE_OTHER_NAME');
    expect(await enrol('peter', PETER, token)).toBe('ok');
    const further = { origin: originOf('peter', 'second') };
    for (const presented of [token, null])
      for (const changes of [{ backupVersion: 2 }, further])
        expect(await enrol('peter', GRACE, presented, changes)).toBe('INVITE_OTHER_NAME');
    expect(await enrol('peter', PETER, null, { backupVersion: 2 })).toBe('ok');
    expect(await enrol('peter', PETER, token, further)).toBe('ok');
    expect(await enrol('thief', PETER, token)).toBe('INVITE_USED_UP');
  });

  it('serves two people on one phone, each with her own quota', async () => {
    const [grace, peter] = [await add(GRACE), await add(PETER)];
    await enrol('phone', GRACE, await tokenOf(grace));
    const { quota_bytes: quota } = (await findRow(db, 'owners', {}))!;
    await db.write((tx) => updateRows(tx, 'owners', { used_bytes: quota - 1 }, {}));
    const his = await tokenOf(peter);
    expect(await enrol('phone', GRACE, his, { backupVersion: 2 })).toBe('QUOTA_EXCEEDED');
    expect(await enrol('phone', PETER, his, { origin: originOf('phone', 'his') })).toBe('ok');
    expect(await enrol('phone', GRACE, his, { backupVersion: 2 })).toBe('ok');
    expect((await findRow(db, 'owners', {}))!.quota_bytes).toBe(2 * quota);
    const isProtected = { isProtected: true, slip: { status: 'used' } };
    expect(await members.list()).toMatchObject([isProtected, isProtected]);
  });

  it('leaves a key free that an open invite has admitted, before or after a slip', async () => {
    const [grace, open] = [await add(GRACE), await openInvite()];
    await enrol('wallet', GRACE, open);
    expect((await viewOf(grace)).isProtected).toBe(false);
    const slip = await tokenOf(grace);
    expect(await enrol('wallet', GRACE, slip, { backupVersion: 2 })).toBe('ok');
    expect((await viewOf(grace)).isProtected).toBe(true);
    expect(await enrol('wallet', MARRIED, slip, { backupVersion: 3 })).toBe('ok');

    await enrol('peter', PETER, await tokenOf(await add(PETER)));
    expect(await enrol('peter', GRACE, open, { backupVersion: 2 })).toBe('ok');
    expect(await enrol('peter', MARRIED, null, { backupVersion: 3 })).toBe('ok');
    expect((await members.list()).map(({ isProtected }) => isProtected)).toEqual([false, false]);
  });

  it('replaces a lost slip, which then admits nobody', async () => {
    const grace = await add(GRACE);
    const [lost, fresh] = [await tokenOf(grace), await tokenOf(grace, true)];
    expect([await enrol('finder', GRACE, lost), await enrol('grace', GRACE, fresh)]).toEqual(['INVITE_REVOKED', 'ok']);
  });

  it('revokes the slip that went to a mistyped number, but not one that went to none', async () => {
    const grace = await add(GRACE);
    const sent = await tokenOf(grace);
    for (const phone of [OTHER_NUMBER, OTHER_NUMBER])
      expect((await members.change(OPERATOR, grace, { ...GRACE, phone })).slip?.status).toBe('open');
    await members.change(OPERATOR, grace, { ...GRACE, phone: NUMBER });
    expect(await enrol('stranger', GRACE, sent)).toBe('INVITE_REVOKED');
    expect(await enrol('grace', GRACE, await tokenOf(grace))).toBe('ok');
  });

  it("remarks on a stranger's number, and stops counting his backup once the slip is lost", async () => {
    const grace = await add({ ...GRACE, phone: OTHER_NUMBER });
    const reachedAt = (contact: string, number = 1) => {
      const plan = { ...EMPTY_PLAN, owner: { contact, mail: null, language: 'en' } };
      return { backupVersion: number, policy: { number, paths: {}, plan } };
    };
    await enrol('stranger', GRACE, await tokenOf(grace), reachedAt(OTHER_NUMBER));
    expect(await viewOf(grace)).not.toHaveProperty('hasOtherContact');
    expect(await members.change(OPERATOR, grace, { ...GRACE, phone: NUMBER })).toMatchObject({ hasOtherContact: true });
    await slipOf(grace);
    const fresh = await tokenOf(grace, true);
    expect(await enrol('stranger', GRACE, null, reachedAt(OTHER_NUMBER, 2))).toBe('ok');
    expect(await viewOf(grace)).toMatchObject({ slip: { status: 'open' }, isProtected: false, canBeWarned: false });
    expect(await enrol('grace', GRACE, fresh, reachedAt(NUMBER))).toBe('ok');
    expect(await viewOf(grace)).toMatchObject({ isProtected: true, canBeWarned: true });
    expect(await viewOf(grace)).not.toHaveProperty('hasOtherContact');
  });

  it('keeps her protected in later versions if she had used the lost slip herself', async () => {
    const grace = await add(GRACE);
    await enrol('grace', GRACE, await tokenOf(grace));
    const { invite_id: lost } = (await findRow(db, 'invites', {}))!;
    const fresh = await tokenOf(grace, true);
    // The lowest id, which would otherwise be chosen.
    for (const table of ['invites', 'version_invites'] as const)
      await db.write((tx) => updateRows(tx, table, { invite_id: '-'.repeat(22) }, { invite_id: lost }));
    for (const backupVersion of [2, 3]) {
      expect(await enrol('grace', GRACE, fresh, { backupVersion })).toBe('ok');
      expect((await viewOf(grace)).isProtected).toBe(true);
    }
  });

  it('gives her a new slip after an interrupted enrolment has used hers', async () => {
    const grace = await add(GRACE);
    const first = await tokenOf(grace);
    await enrol('closed tab', GRACE, first, { isCommitted: false });
    expect(await enrol('grace', GRACE, first)).toBe('INVITE_HELD');
    expect(await enrol('grace', GRACE, await tokenOf(grace))).toBe('ok');
    expect((await viewOf(grace)).isProtected).toBe(true);
  });

  it('ends the slips of a guardian who has left, but not her open invites', async () => {
    const [slip, open] = [await tokenOf(await add(GRACE)), await openInvite()];
    await db.write((tx) => updateRows(tx, 'invites', { issuer_index: 99 }, {}));
    expect(await enrol('thief', GRACE, slip)).toBe('INVITE_REVOKED');
    const toHandOver = (self: number, departed: number[]) =>
      node.get(InvitesRepository).listOpen(db, self, departed, NOW, 9);
    expect(await toHandOver(1, [99])).toMatchObject([{ identity_digest: null }]);
    expect(await toHandOver(99, [])).toHaveLength(2);
    await enrol('peter', PETER, await tokenOf(await add(PETER)));
    expect(await enrol('peter', GRACE, slip, { backupVersion: 2 })).toBe('INVITE_REVOKED');
    expect(await enrol('wallet', GRACE, open)).toBe('ok');
  });

  it('admits a new name once the guardian has confirmed it', async () => {
    const grace = await add(GRACE);
    await enrol('grace', GRACE, await tokenOf(grace));
    const unused = await tokenOf(grace);
    const changed = await members.change(OPERATOR, grace, MARRIED);
    expect(changed).toMatchObject({ identity: MARRIED, slip: null, isProtected: true, formerIdentity: GRACE });
    expect(await enrol('finder', GRACE, unused)).toBe('INVITE_REVOKED');
    expect(await members.listSimilar(MARRIED)).toEqual([{ memberId: grace, identity: GRACE, differs: ['name'] }]);
    expect(await enrol('grace', MARRIED, await tokenOf(grace), { backupVersion: 2 })).toBe('ok');
    expect(await viewOf(grace)).toMatchObject({ isProtected: true });
    expect(await viewOf(grace)).not.toHaveProperty('formerIdentity');
    expect(await members.listSimilar(MARRIED)).toEqual([]);
  });

  it('calls her protected from the commit until the deletion, and warned only with a real number', async () => {
    const grace = await add({ ...GRACE, phone: NUMBER });
    const token = await tokenOf(grace);
    const save = (number: number, contact: string, isCommitted = true) => {
      const plan = { ...EMPTY_PLAN, owner: { contact, mail: 'grace@example.org', language: 'en' } };
      return enrol('grace', GRACE, token, { backupVersion: number, policy: { number, paths: {}, plan }, isCommitted });
    };
    await save(1, 'ask at house 12', false);
    expect(await viewOf(grace)).toMatchObject({ slip: { status: 'used' }, isProtected: false });
    await save(1, 'ask at house 12');
    expect(await viewOf(grace)).toMatchObject({ isProtected: true, hasHeir: false, canBeWarned: false });
    await save(2, NUMBER);
    expect(await viewOf(grace)).toMatchObject({ isProtected: true, canBeWarned: true });
    const deletion = ownerStatement(federation, 'grace', 'deletion', {
      backupId: backupIdOf('grace'),
      nonce: 'A'.repeat(43),
    });
    await node.get(StatementService).accept({ text: deletion }, 'client');
    expect(await viewOf(grace)).toMatchObject({ isProtected: false, canBeWarned: false });
  });

  it('erases a member and revokes her open slip, but keeps her backup hers', async () => {
    const grace = await add(GRACE);
    await enrol('grace', GRACE, await tokenOf(grace));
    const unused = await tokenOf(grace);
    await members.erase(OPERATOR, grace);
    expect(await findRow(db, 'members', {})).toBeNull();
    expect(await codeOf(() => slipOf(grace))).toBe('MEMBER_NOT_FOUND');
    expect(await enrol('finder', GRACE, unused)).toBe('INVITE_REVOKED');
    expect(await enrol('grace', GRACE, null, { backupVersion: 2 })).toBe('ok');
  });

  it('lists the others if one row is damaged', async () => {
    const grace = await add(GRACE);
    await add(PETER);
    await db.write((tx) => updateRows(tx, 'members', { sealed: new Uint8Array(90) }, { member_id: grace }));
    expect(await members.list()).toMatchObject([{ identity: PETER }]);
    expect(await add(GRACE)).not.toBe(grace);
  });
});
