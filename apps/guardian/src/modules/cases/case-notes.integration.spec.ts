// @tier ci
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { CASE_NOTES, voteRequest } from '@wardkeep/operator';
import type { StatementId } from '@wardkeep/protocol/internal';
import { describeOnBothEngines } from '../../testing/databases.js';
import { codeOf, IDENTITY, OPERATOR } from '../../testing/claimants.fixture.js';
import { buildRecoveryNode, type RecoveryNode } from '../../testing/claims-node.fixture.js';
import { listRows } from '../../testing/tables.js';
import { VotesController } from './votes.controller.js';

const MONTH = 30 * 86_400_000;

describeOnBothEngines('when operators add notes to a case', (databases) => {
  let node: RecoveryNode;
  let claimId: StatementId;
  beforeEach(async () => {
    node = await buildRecoveryNode(await databases.open());
    claimId = (await node.openClaim()).claim.id;
  });
  afterEach(() => node.stop());

  const textsOf = async () => (await node.cases.get(claimId)).notes.map(({ text }) => text);

  it('shows notes in the case and in the list, and stores them encrypted', async () => {
    expect((await node.cases.get(claimId)).lastNote).toBeNull();
    await node.notes.add(claimId, 'has called\nfrom Zürich', OPERATOR);
    node.clock.time += 1;
    await node.notes.add(claimId, 'passport is to come', OPERATOR);
    const view = await node.cases.get(claimId);
    expect(view.notes).toMatchObject([
      { author: OPERATOR.name, text: 'has called\nfrom Zürich', writtenAt: node.clock.time - 1 },
      { author: OPERATOR.name, text: 'passport is to come', writtenAt: node.clock.time },
    ]);
    const { cases } = await node.cases.list({ status: 'live', limit: 10 });
    expect(cases).toMatchObject([{ claimId, lastNote: 'passport is to come' }]);
    const [row] = await listRows(node.db, 'case_notes', { claim_id: claimId }, { orderBy: 'written_at' });
    expect(Buffer.from(row!.sealed).includes('has called')).toBe(false);
    await node.notes.remove(claimId, view.notes[0]!.noteId, OPERATOR);
    await node.notes.remove(claimId, view.notes[0]!.noteId, OPERATOR);
    expect(await textsOf()).toEqual(['passport is to come']);
    expect(await node.count('audit_entries', "action = 'case.unnote'")).toBe(1);
    expect(await node.count('statements')).toBe(1);
  });

  const married = { ...IDENTITY, surname: 'Okonkwo-Married' };
  const formerName = { identity: IDENTITY, proof: 'marriage-certificate' };
  const approve = (changes: object = {}) => {
    const vote = { decision: 'approve', identity: married, formerName, method: 'in-person', documents: ['passport'] };
    return node.get(VotesController).vote(claimId, voteRequest.parse({ ...vote, ...changes }), OPERATOR);
  };

  it('notes both names of a married claimant once, and signs only the kind of proof', async () => {
    await approve();
    const { votes } = await approve();
    expect(votes).toMatchObject([{ documents: ['passport', 'former name: marriage-certificate'] }]);
    await node.moveOn();
    const { givenNames, surname } = IDENTITY;
    expect(await textsOf()).toEqual([
      `${givenNames} ${surname} → ${givenNames} Okonkwo-Married (marriage-certificate)`,
    ]);
  });

  it('accepts both names if the claim gives the present one', async () => {
    const { ownDecision } = await approve({ identity: IDENTITY, formerName: { ...formerName, identity: married } });
    expect(ownDecision).toBe('approve');
  });

  it('records nothing if the former name or the date of birth differs, or the proof does not fit', async () => {
    const wrong = [
      { formerName: { ...formerName, identity: married } },
      { identity: { ...married, dateOfBirth: '1950-01-01' } },
    ];
    for (const changes of wrong) expect(await codeOf(() => approve(changes))).toBe('IDENTITY_MISMATCH');
    expect(() => approve({ documents: Array.from({ length: 8 }, () => 'passport') })).toThrow('at most 8 documents');
    expect(await node.cases.get(claimId)).toMatchObject({ votes: [], notes: [] });
  });

  const corrected = { ...IDENTITY, dateOfBirth: '1950-01-01' };
  const formerBirthDate = { dateOfBirth: IDENTITY.dateOfBirth, proof: 'court-order' };
  const withBoth = { ...corrected, surname: married.surname };

  it('notes both dates of a corrected birth, and signs only the kind of proof', async () => {
    const { votes } = await approve({ identity: corrected, formerName: undefined, formerBirthDate });
    expect(votes).toMatchObject([{ documents: ['passport', 'former date of birth: court-order'] }]);
    expect(await textsOf()).toEqual([`${IDENTITY.dateOfBirth} → 1950-01-01 (court-order)`]);
  });

  it.each([
    ['before both', { identity: withBoth, formerBirthDate }],
    ['between them', { formerBirthDate: { ...formerBirthDate, dateOfBirth: '۱۹۵۰-XX-XX' } }],
  ])('signs a proof for each of two corrections, if she enrolled %s', async (_, changes) => {
    const documents = ['passport', 'former name: marriage-certificate', 'former date of birth: court-order'];
    expect((await approve(changes)).votes).toMatchObject([{ documents }]);
  });

  it('records nothing if a corrected date is wrong or unproven, or stands in for the proof of a name', async () => {
    const dated = (dateOfBirth: string) => ({
      identity: corrected,
      formerName: undefined,
      formerBirthDate: { ...formerBirthDate, dateOfBirth },
    });
    expect(await codeOf(() => approve({ identity: withBoth, formerName: undefined, formerBirthDate }))).toBe(
      'IDENTITY_MISMATCH',
    );
    expect(await codeOf(() => approve(dated('1951-01-01')))).toBe('IDENTITY_MISMATCH');
    expect(await codeOf(() => approve(dated('1951-02-30')))).toBe('IDENTITY_DATE_INVALID');
    expect(() => approve({ formerBirthDate: { ...formerBirthDate, proof: 'none' } })).toThrow('proof');
    expect(() => approve({ formerBirthDate, documents: Array.from({ length: 7 }, () => 'passport') })).toThrow(
      'at most 8 documents',
    );
    expect(await node.cases.get(claimId)).toMatchObject({ votes: [], notes: [] });
  });

  it('throws NOTES_FULL at the limit, until a note is removed', async () => {
    const add = () => node.notes.add(claimId, 'busy', OPERATOR);
    for (let i = 0; i < CASE_NOTES.most; i++) await add();
    expect(await codeOf(add)).toBe('NOTES_FULL');
    const [first] = (await node.cases.get(claimId)).notes;
    await node.notes.remove(claimId, first!.noteId, OPERATOR);
    expect(await codeOf(add)).toBe('ok');
  });

  it('rejects notes on a closed case, and erases existing ones a month later', async () => {
    await node.notes.add(claimId, 'sounds unlike the owner', OPERATOR);
    for (const index of node.closing) await node.voteAs(index, claimId, 'reject');
    expect(await codeOf(() => node.notes.add(claimId, 'too late', OPERATOR))).toBe('CLAIM_CLOSED');
    node.clock.time += MONTH;
    await node.sweeper.sweep();
    expect(await textsOf()).toEqual(['sounds unlike the owner']);
    node.clock.time += 1;
    await node.sweeper.sweep();
    expect(await textsOf()).toEqual([]);
  });

  it('keeps a note readable after its epoch’s keys are erased', async () => {
    await node.notes.add(claimId, 'will call again', OPERATOR);
    await node.moveOn();
    await node.moves.eraseEpoch(1);
    expect(await textsOf()).toEqual(['will call again']);
  });
});
