// @tier ci
import { describe, expect, it } from '@jest/globals';
import { encodeBase64url, sha256, utf8 } from '@wardkeep/crypto/internal';
import * as fc from 'fast-check';
import {
  FIRST,
  generationKey,
  guardianStatement,
  successorMembers,
  restored,
  successorText,
} from '../membership/members.fixture.js';
import { verifySuccessorConfig } from '../membership/successor-config.js';
import { parseGuardianIndex, type GuardianIndex } from '../membership/federation-size.js';
import { verifyAbortCertificate, verifyCommitCertificate } from '../membership/commit-certificate.js';
import { verifyGuardianStatement } from '../membership/guardian-statement.js';
import { agreementTo, proposalTo } from './proposal.fixture.js';
import { ReshareRecord } from './record.js';
import type { ReshareStatement, ReshareType } from './reshare-statement.js';
import { reshareWaits } from './waits.js';

const { config, membership, indexes } = FIRST;
const { approvalThreshold: q, recoverThreshold: t } = membership.size;
const seats = successorMembers(FIRST);
const proposal = proposalTo(FIRST, seats);
const agreed = verifySuccessorConfig(successorText(FIRST, seats, 2), membership);
const [conductor, other] = indexes as [number, number];
const recipients = [...seats.keys()];
const nameOf = (text: string): string => encodeBase64url(sha256(utf8(text)));

/** Signs a statement on the reshare as a guardian of a config, and reads it as a node would. */
function signed(index: number, type: ReshareType, fields: object = {}, by = config, among = membership) {
  const generation = among.generationOf(by.epoch, index);
  const text = guardianStatement(by, index, type, { reshareId: proposal.id, ...fields }, { generation });
  return verifyGuardianStatement(text, type, among, { agreed }) as ReshareStatement;
}
const signedNext = (index: number, type: ReshareType, fields: object = {}) => signed(index, type, fields, agreed);
const idsOf = (statements: readonly ReshareStatement[]) => statements.map(({ id }) => id);

const batchOf = (number: number, by = conductor) =>
  signed(by, 'reshare-batch', { number, manifestIds: [nameOf(`backup ${number}`)] });
const dealingsOf = (batch: ReshareStatement, dealers: readonly number[] = indexes.slice(0, t)) =>
  dealers.map((dealer) =>
    signed(dealer, 'reshare-dealing', { batchId: batch.id, root: nameOf(`dealt by ${dealer}`), lacking: [] }),
  );
const selectionOf = (batch: ReshareStatement, dealings: readonly ReshareStatement[], by = conductor) =>
  signed(by, 'reshare-selection', { batchId: batch.id, dealingIds: idsOf(dealings) });
const courseOf = (freezes: readonly ReshareStatement[], selections: readonly ReshareStatement[], by = conductor) =>
  signed(by, 'reshare-course', { freezeIds: idsOf(freezes), selectionIds: idsOf(selections), leftBehind: [] });
const prepared = (index: number, courseId: string, root: string) =>
  signedNext(index, 'reshare-prepared', { courseId, root });
const vote = (index: number, fields: object = {}) => {
  const value = { successorId: agreed.id, courseId: nameOf('course'), root: nameOf('root') };
  return signed(index, 'reshare-vote', { ballot: 0, decision: 'commit', ...value, ...fields });
};

function recordOf(...statements: readonly ReshareStatement[]): ReshareRecord {
  const record = new ReshareRecord(proposal, membership);
  for (const each of statements) record.add(each, 1);
  return record;
}

/** A comparable snapshot of a record's state. */
const snapshotOf = (record: ReshareRecord) => ({
  standing: record.standing,
  batches: [...record.batches.values()]
    .toSorted((a, b) => a.number - b.number)
    .map(({ id, dealings, lacking, selected, dealt }) => ({ id, dealings, lacking, selected, chosen: dealt.select() })),
  certificate: new Set(record.certificate?.votes.map(({ id }) => id)),
  callId: record.call?.id,
  freezes: record.freezes,
  courses: record.courses,
  prepared: record.prepared,
  held: record.held,
  active: record.active,
  erased: record.erased,
});

/** Everybody agrees; the conductor passes on what newcomers have signed. */
function agreementsOfAll(): readonly ReshareStatement[] {
  const joining = [...seats].flatMap(([index, { key }]) => (indexes.includes(index) ? [] : [key]));
  const agreements = indexes.map((index) => {
    const keys = [generationKey(config, index), ...(seats.has(index) ? [seats.get(index)!.key] : [])];
    return agreementTo(proposal, FIRST, index, keys);
  });
  return [...agreements, agreementTo(proposal, FIRST, conductor, joining)];
}

/** A reshare of two batches. One guardian has voted in ballot 0, and the others only in ballot 2. */
function wholeReshare(): readonly ReshareStatement[] {
  const batches = [1, 2].map((number) => batchOf(number));
  const dealings = batches.map((batch) => dealingsOf(batch));
  const lacking = { batchId: batches[0]!.id, root: null, lacking: [nameOf('backup 1')] };
  const checks = dealings.flat().flatMap(({ id: dealingId }) => {
    return recipients.map((index) => signedNext(index, 'reshare-check', { dealingId, bad: [] }));
  });
  const selections = batches.map((batch, at) => selectionOf(batch, dealings[at]!));
  const call = signed(conductor, 'reshare-freeze-call');
  const freezes = indexes.map((index) =>
    signed(index, 'reshare-freeze', { callId: call.id, backups: 2, pages: [nameOf('page')] }),
  );
  const course = courseOf(freezes, selections);
  const value = { courseId: course.id, root: nameOf('root') };
  const early = vote(conductor, value);
  const voters = indexes.slice(0, q);
  const promises = voters.map((index) =>
    signed(index, 'reshare-promise', { ballot: 2, lastVoteId: index === conductor ? early.id : null }),
  );
  return [
    ...agreementsOfAll(),
    ...batches,
    ...dealings.flat(),
    signed(indexes.at(-1)!, 'reshare-dealing', lacking),
    ...checks,
    ...selections,
    call,
    ...freezes,
    course,
    ...recipients.map((index) => prepared(index, value.courseId, value.root)),
    early,
    ...promises,
    ...voters.map((index) => vote(index, { ...value, ballot: 2, promiseIds: idsOf(promises) })),
    ...indexes.map((index) => signed(index, 'reshare-held')),
    ...recipients.map((index) => signedNext(index, 'reshare-active')),
    ...indexes.map((index) => signed(index, 'reshare-erased')),
  ];
}

describe('the record of a complete reshare', () => {
  const all = wholeReshare();

  it('has the agreed config, course, prepared guardians and commit certificate', () => {
    const record = recordOf(...all);
    expect([record.agreed?.id, record.courses.size, record.held.size]).toEqual([agreed.id, 1, indexes.length]);
    const [course] = [...record.courses.values()];
    expect(course?.batches.map(({ number, selected }) => [number, selected.dealings.length])).toEqual([
      [1, t],
      [2, t],
    ]);
    expect(record.preparedFor(course!.id, nameOf('root'))).toEqual(recipients);
    expect(record.certificate?.decision).toBe('commit');
    expect(record.certificate?.votes).toHaveLength(q);
  });

  it('is the same regardless of the order and repetition of statements', async () => {
    const expected = snapshotOf(recordOf(...all));
    const order = fc.shuffledSubarray([...all], { minLength: all.length });
    await fc.assert(
      fc.property(order, fc.subarray([...all]), (shuffled, again) => {
        expect(snapshotOf(recordOf(...shuffled, ...again))).toEqual(expected);
      }),
      { numRuns: 50 },
    );
  });
});

describe('when a reshare statement has an unauthorised signer or another subject', () => {
  const batch = batchOf(1);
  const dealings = dealingsOf(batch);
  const freeze = signed(other, 'reshare-freeze', { callId: nameOf('call'), backups: 0, pages: [] });
  const selection = selectionOf(batch, dealings);
  const begun = [batch, ...dealings, freeze];

  it.each<[string, (by: number) => readonly ReshareStatement[]]>([
    ['a batch', (by) => [batchOf(2, by)]],
    ['a selection', (by) => [selectionOf(batch, dealings, by)]],
    ['a call to freeze', (by) => [signed(by, 'reshare-freeze-call')]],
    ['a course', (by) => [selection, courseOf([freeze], [selection], by)]],
  ])('accepts %s only from the coordinator', (_, statements) => {
    const snapshotWith = (by: number) => snapshotOf(recordOf(...begun, ...statements(by)));
    const ofNobody = snapshotOf(recordOf(...begun, ...statements(other).slice(0, -1)));
    expect(snapshotWith(other)).toEqual(ofNobody);
    expect(snapshotWith(conductor)).not.toEqual(ofNobody);
  });

  it('counts an old guardian only by the key that the proposal names', () => {
    const later = restored(FIRST, other).membership;
    const record = recordOf(signed(other, 'reshare-held', {}, config, later), signed(conductor, 'reshare-held'));
    expect([...record.held]).toEqual([conductor]);
  });

  it('ignores a statement signed in the wrong one of the two epochs', () => {
    const record = recordOf(signed(conductor, 'reshare-active'), signedNext(conductor, 'reshare-held'));
    expect([record.active.size, record.held.size]).toEqual([0, 0]);
  });

  it('ignores a statement about another reshare', () => {
    expect(recordOf(signed(other, 'reshare-held', { reshareId: nameOf('another') })).held.size).toBe(0);
  });
});

describe('when the coordinator selects dealings', () => {
  const batch = batchOf(1);
  const dealings = dealingsOf(batch, indexes);
  const selectedFrom = (...selections: ReshareStatement[]) =>
    recordOf(batch, ...dealings, ...selections).batches.get(batch.id)?.selected ?? null;

  it('accepts only a selection of exactly t dealers', () => {
    const selection = selectionOf(batch, dealings.slice(0, t));
    expect(selectedFrom(selection)?.dealings.map(({ dealer }) => dealer)).toEqual(indexes.slice(0, t));
    expect(selectedFrom(selectionOf(batch, dealings.slice(0, t - 1)))).toBeNull();
    expect(selectedFrom(selectionOf(batch, dealings.slice(0, t + 1)))).toBeNull();
  });

  it('ignores a selection with a duplicate dealing, or two dealings by one guardian', () => {
    const some = dealings.slice(0, t - 1);
    expect(selectedFrom(selectionOf(batch, [...some, some[0]!]))).toBeNull();
    const second = signed(conductor, 'reshare-dealing', { batchId: batch.id, root: nameOf('second'), lacking: [] });
    expect(selectedFrom(second, selectionOf(batch, [...some, second]))).toBeNull();
  });

  it('uses the selection that the course names, whichever of two arrived first', () => {
    const selections = [dealings.slice(0, t), dealings.slice(-t)].map((some) => selectionOf(batch, some));
    const freeze = signed(other, 'reshare-freeze', { callId: nameOf('call'), backups: 1, pages: [nameOf('page')] });
    for (const chosen of selections) {
      const course = courseOf([freeze], [chosen]);
      for (const order of [selections, selections.toReversed()]) {
        const record = recordOf(course, freeze, batch, ...dealings, ...order);
        expect(record.courses.get(course.id)?.batches[0]?.selected.id).toBe(chosen.id);
      }
    }
  });
});

describe('when new guardians are prepared', () => {
  const [one, two, three] = recipients as [number, number, number];
  const [course, root] = [proposal.id, nameOf('root')];

  it('counts those with equal course and root', () => {
    const record = recordOf(
      prepared(three, course, root),
      prepared(one, course, root),
      prepared(two, course, nameOf('another')),
      prepared(recipients.at(-1)!, nameOf('another'), root),
    );
    expect(record.preparedFor(course, root)).toEqual([one, three]);
  });

  it("counts only a guardian's first prepared statement", () => {
    const record = recordOf(prepared(one, course, root), prepared(one, course, nameOf('another')));
    expect(record.preparedFor(course, root)).toEqual([one]);
    expect(record.preparedFor(course, nameOf('another'))).toEqual([]);
  });
});

describe('when old guardians vote', () => {
  const votes = indexes.slice(0, q).map((index) => vote(index));

  it('forms a commit certificate from q matching votes', () => {
    expect(recordOf(...votes.slice(1), votes[1]!).certificate).toBeNull();
    expect(recordOf(...votes).certificate).toEqual({ decision: 'commit', votes, isSettled: false });
  });

  it('ignores a vote for another successor config', () => {
    const wrong = vote(conductor, { successorId: config.id });
    expect(recordOf(wrong, ...votes.slice(1)).certificate).toBeNull();
    expect(recordOf(wrong, ...votes).certificate?.votes).toEqual(votes);
  });

  it('forms an abort certificate from q abort votes, once their promises are known', () => {
    const voters = indexes.slice(0, q);
    const promises = voters.map((index) => signed(index, 'reshare-promise', { ballot: 1, lastVoteId: null }));
    const aborts = voters.map((index) => signed(index, 'reshare-abort', { ballot: 1, promiseIds: idsOf(promises) }));
    expect(recordOf(...aborts).certificate).toBeNull();
    expect(recordOf(...aborts, ...promises).certificate?.decision).toBe('abort');
  });
});

describe('when a new guardian complains of a dealing', () => {
  const batch = batchOf(1);
  const [dealing] = dealingsOf(batch) as [ReshareStatement];
  const complaint = signedNext(recipients[0]!, 'reshare-check', { dealingId: dealing.id, bad: [nameOf('backup 1')] });
  const answerBy = (index: number) =>
    signed(index, 'reshare-answer', { checkId: complaint.id, digest: nameOf('shown') });
  const dealer = dealing.by.index;
  const stranger = indexes.find((index) => index !== dealer)!;

  it("blocks the dealing until the dealer's answer is judged valid", () => {
    const record = recordOf(batch, dealing, answerBy(stranger), answerBy(dealer), complaint);
    const known = record.batches.get(batch.id)!;
    expect(known.dealt.isUsable(dealer)).toBe(false);
    expect(known.answered).toMatchObject([{ id: complaint.id, dealer, answer: { digest: nameOf('shown') } }]);
    known.judge(known.answered[0]!, true);
    expect([known.dealt.isUsable(dealer), known.answered]).toEqual([true, []]);
  });

  it('accepts an answer only from the dealer', () => {
    const known = recordOf(batch, dealing, complaint, answerBy(stranger)).batches.get(batch.id)!;
    expect(known.answered).toEqual([]);
  });
});

describe('when two conflicting outcomes both have a quorum', () => {
  const value = { courseId: nameOf('course'), root: nameOf('root') };
  const other = { courseId: nameOf('course'), root: nameOf('another root') };
  // More than 2q − n lie: some have signed both.
  const split = [
    ...indexes.slice(0, q).map((index) => vote(index, value)),
    ...indexes.slice(-q).map((index) => vote(index, other)),
  ];
  const settle = (index: number, outcome: { courseId: string; root: string } | null) => {
    const { courseId = null, root = null } = outcome ?? {};
    return signed(index, 'reshare-settlement', { successorId: outcome === null ? null : agreed.id, courseId, root });
  };

  it('has no certificate, and needs manual settlement', () => {
    const record = recordOf(...split);
    expect([record.certificate, record.needsSettlement]).toEqual([null, true]);
    expect(recordOf(...indexes.slice(0, q).map((index) => vote(index, value))).needsSettlement).toBe(false);
  });

  it('needs no settlement once every new guardian is active', () => {
    const promises = indexes
      .slice(-q)
      .map((index) => signed(index, 'reshare-promise', { ballot: 1, lastVoteId: null }));
    const against = indexes
      .slice(-q)
      .map((index) => signed(index, 'reshare-abort', { ballot: 1, promiseIds: idsOf(promises) }));
    const votes = indexes.slice(0, q).map((index) => vote(index, value));
    const acting = recipients.map((index) => signedNext(index, 'reshare-active'));
    const decided = (...more: readonly ReshareStatement[]) => {
      const record = recordOf(...agreementsOfAll(), ...votes, ...promises, ...against, ...more);
      return [record.needsSettlement, record.certificate?.decision];
    };
    expect(decided(...acting.slice(1))).toEqual([true, undefined]);
    expect(decided(...acting)).toEqual([false, 'commit']);
  });

  it.each([
    ['commit', other],
    ['abort', null],
  ])('is settled by matching settlement statements from q guardians: %s', (decision, outcome) => {
    const settlements = indexes.slice(0, q).map((index) => settle(index, outcome));
    expect(recordOf(...split, ...settlements.slice(1), settle(indexes[0]!, value)).certificate).toBeNull();
    const record = recordOf(...split, ...settlements);
    expect(record.certificate).toMatchObject({ decision, isSettled: true });
    expect(record.needsSettlement).toBe(false);
    const texts = record.certificate!.votes.map(({ text }) => text);
    const [commit, abort] = [
      () => verifyCommitCertificate(texts, membership, agreed),
      () => verifyAbortCertificate(texts, membership, proposal.id),
    ];
    expect(decision === 'commit' ? commit : abort).not.toThrow();
    expect(decision === 'commit' ? abort : commit).toThrow(expect.objectContaining({ code: 'CERTIFICATE_INVALID' }));
  });

  it("lets a restored guardian's settlement replace that of its earlier generation", () => {
    const later = restored(FIRST, indexes[0]!).membership;
    const again = signed(
      indexes[0]!,
      'reshare-settlement',
      { successorId: null, courseId: null, root: null },
      config,
      later,
    );
    const settlements = [settle(indexes[0]!, value), ...indexes.slice(1, q).map((index) => settle(index, null))];
    expect(recordOf(...split, ...settlements).certificate).toBeNull();
    for (const all of [
      [...settlements, again],
      [again, ...settlements],
    ])
      expect(recordOf(...split, ...all).certificate?.decision).toBe('abort');
  });

  it('counts as served only the guardians that prepared the settled outcome', () => {
    const [one, two] = recipients.map(parseGuardianIndex) as [GuardianIndex, GuardianIndex];
    const ready = [prepared(one, other.courseId, other.root), prepared(two, value.courseId, value.root)];
    const record = recordOf(...split, ...ready);
    expect(recipients.map(parseGuardianIndex).filter((index) => record.isServed(index))).toEqual([]);
    for (const index of indexes.slice(0, q)) record.add(settle(index, other), 0);
    expect(recipients.map(parseGuardianIndex).filter((index) => record.isServed(index))).toEqual([one]);
  });
});

describe('reshareWaits', () => {
  it('names the guardians that each step waits for', () => {
    const record = recordOf();
    const waitsAfter = (...statements: readonly ReshareStatement[]) => {
      for (const each of statements) record.add(each, 1);
      return reshareWaits(record, 2).map(({ what, guardians, until }) => [what, guardians, until]);
    };
    const [quorum, dueAt] = [indexes.slice(0, q), 600_001];
    expect(waitsAfter()).toEqual([['agreement', expect.arrayContaining([other]), null]]);
    expect(waitsAfter(...agreementsOfAll())).toEqual([['conductor', [conductor], null]]);
    const batch = batchOf(1);
    const dealings = dealingsOf(batch);
    expect(waitsAfter(batch, dealings[0]!)).toEqual([['dealings', indexes.slice(1), null]]);
    expect(waitsAfter(...dealings.slice(1))).toEqual([['checks', recipients, dueAt]]);
    const selection = selectionOf(batch, dealings);
    expect(waitsAfter(selection)).toEqual([['checks', recipients, null]]);
    const call = signed(conductor, 'reshare-freeze-call');
    const freezes = quorum.map((index) => signed(index, 'reshare-freeze', { callId: call.id, backups: 0, pages: [] }));
    expect(waitsAfter(call, freezes[0]!)).toEqual([['freezes', indexes.slice(1), null]]);
    const course = courseOf(freezes, [selection]);
    expect(waitsAfter(...freezes.slice(1), course)).toEqual([['prepared', recipients, null]]);
    const ready = recipients.map((index) => prepared(index, course.id, nameOf('root')));
    expect(waitsAfter(...ready, vote(conductor))).toEqual([['votes', indexes.slice(1), null]]);
    expect(waitsAfter(...quorum.slice(1).map((index) => vote(index)))).toEqual([['confirmations', indexes, null]]);
    const held = quorum.map((index) => signed(index, 'reshare-held'));
    expect(waitsAfter(...held)).toEqual([['activation', recipients, null]]);
    expect(waitsAfter(...recipients.map((index) => signedNext(index, 'reshare-active')))).toEqual([]);
  });
});
