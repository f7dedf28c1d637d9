import { describe, expect, it } from '@jest/globals';
import { FIRST, successorMembers, successorText } from '../membership/members.fixture.js';
import { verifySuccessorConfig } from '../membership/successor-config.js';
import { parseGuardianIndex } from '../membership/federation-size.js';
import type { StatementId } from '../statements/fields.js';
import { proposalTo } from './proposal.fixture.js';
import {
  planReshare,
  type ReshareAction,
  type ReshareFacts,
  type ReshareLocalState,
  type ResharePhase,
} from './state-machine.js';

// 3-of-5 becomes 4-of-6. Guardian 1 conducts, 2 leaves, 6 and 7 join.
const seats = successorMembers(FIRST);
const proposal = proposalTo(FIRST, seats);
const agreed = verifySuccessorConfig(successorText(FIRST, seats, 2), FIRST.membership);
const { issuedAt, deadline } = proposal.body;
const WEEK = 7 * 86_400_000;
const indexes = (...all: number[]) => new Set(all.map(parseGuardianIndex));

const PROPOSED: ReshareFacts = {
  proposal,
  membership: FIRST.membership,
  conductor: proposal.by.index,
  agreed: null,
  call: null,
  courses: new Map(),
  certificate: null,
  needsSettlement: false,
  held: indexes(),
  active: indexes(),
  erased: indexes(),
};
const DEALING: ReshareFacts = { ...PROPOSED, agreed };
const FREEZING: ReshareFacts = { ...DEALING, call: { id: 'call' as StatementId, seenAt: issuedAt } };
const DECIDING: ReshareFacts = { ...FREEZING, courses: { size: 1 } };
const COMMITTED: ReshareFacts = { ...DECIDING, certificate: { decision: 'commit', votes: [], isSettled: false } };
const SETTLED: ReshareFacts = { ...DECIDING, certificate: { decision: 'commit', votes: [], isSettled: true } };
const ABORTED: ReshareFacts = { ...DECIDING, certificate: { decision: 'abort', votes: [], isSettled: false } };
const DISPUTED: ReshareFacts = { ...DECIDING, needsSettlement: true };
const ACTIVE: ReshareFacts = { ...COMMITTED, active: indexes(...seats.keys()) };
const ERASED: ReshareFacts = { ...ACTIVE, erased: indexes(2, 3) };

/** A guardian in the old epoch that has stored the successor. */
function guardian(index: number): ReshareLocalState {
  const old = FIRST.seats.get(index);
  return {
    configId: FIRST.config.id,
    hasStoredSuccessor: true,
    oldSigningKey: old?.publicKey ?? null,
    oldIndex: old === undefined ? null : index,
    newIndex: seats.has(index) ? index : null,
    isInformed: true,
    isActing: true,
    lacksParts: seats.has(index),
    openEpochs: [...(old === undefined ? [] : [1]), ...(seats.has(index) ? [2] : [])],
  };
}
const [conductor, leaver, stayer, newcomer] = [guardian(1), guardian(2), guardian(3), guardian(6)];

type Change = (local: ReshareLocalState) => ReshareLocalState;
const prepared: Change = (local) => ({ ...local, lacksParts: false });
const unaware: Change = (local) => ({ ...local, hasStoredSuccessor: false, lacksParts: false });
const starting: Change = (local) => ({ ...local, isInformed: false, isActing: false });
const restored: Change = (local) => ({ ...local, oldSigningKey: 'key of a later generation' });
const moved: Change = (local) => ({ ...unaware(local), configId: proposal.successor.id });
const late: Change = (local) => ({ ...moved(local), lacksParts: true, isActing: false });
/** Only a guardian that has left keeps its old signing key. */
const wiped: Change = (local) =>
  local.newIndex === null
    ? { ...moved(local), openEpochs: [] }
    : { ...moved(local), openEpochs: [2], oldSigningKey: null, oldIndex: null };
const elsewhere: Change = (local) => ({ ...local, configId: 'config of another reshare' as StatementId });
const outsider: ReshareLocalState = { ...newcomer, newIndex: null };

/** Action types in order. Parentheses mark an isolated action. */
const summarize = (actions: readonly ReshareAction[]): string =>
  actions.map(({ type, isIsolated }) => (isIsolated ? `(${type})` : type)).join(' ');
const JUDGE = '(judge-answers)';
const DEAL = `${JUDGE} (deal) (answer-complaints)`;
const RECEIVE = 'receive prepare';

type Row = [who: string, record: ReshareFacts, local: ReshareLocalState, control: string, bulk: string];
const TABLE: Record<ResharePhase, Row[]> = {
  proposed: [
    ['the conductor', PROPOSED, unaware(conductor), '(decide) invite', ''],
    ['another guardian', PROPOSED, unaware(stayer), '(decide)', ''],
    ['a conductor that has not caught up', PROPOSED, starting(unaware(conductor)), '', ''],
    ['a certificate that precedes the agreements', { ...COMMITTED, agreed: null }, unaware(stayer), '(decide)', ''],
  ],
  dealing: [
    ['a guardian that has just seen the agreement', DEALING, unaware(stayer), 'store-successor (decide)', DEAL],
    [
      'a guardian that sees the agreement before it has caught up',
      DEALING,
      starting(unaware(stayer)),
      'store-successor',
      JUDGE,
    ],
    ['the conductor', DEALING, conductor, '(decide) invite lead', `${DEAL} ${RECEIVE}`],
    ['a guardian that stays', DEALING, stayer, '(decide)', `${DEAL} ${RECEIVE}`],
    ['a guardian that leaves', DEALING, leaver, '(decide)', DEAL],
    ['a newcomer', DEALING, newcomer, '', `${JUDGE} ${RECEIVE}`],
    ['a conductor that has not caught up', DEALING, starting(conductor), '', `${JUDGE} ${RECEIVE}`],
    ['a conductor restored after the proposal', DEALING, restored(conductor), '', `${JUDGE} ${RECEIVE}`],
  ],
  freezing: [
    ['the conductor', FREEZING, conductor, '(freeze) (decide) invite lead', `${DEAL} ${RECEIVE}`],
    ['a guardian that leaves', FREEZING, leaver, '(freeze) (decide)', DEAL],
    ['a newcomer', FREEZING, newcomer, '', `${JUDGE} ${RECEIVE}`],
  ],
  deciding: [
    ['a guardian without its new parts', DECIDING, stayer, '(freeze) (decide)', `${DEAL} ${RECEIVE}`],
    ['a prepared conductor', DECIDING, prepared(conductor), '(freeze) (decide) invite lead', DEAL],
    ['a prepared newcomer', DECIDING, prepared(newcomer), '', JUDGE],
  ],
  committed: [
    ['the first to see the certificate', COMMITTED, prepared(stayer), 'confirm-commit', ''],
    ['q − 1 confirmations', { ...COMMITTED, held: indexes(1, 3) }, prepared(stayer), '', ''],
    ['q confirmations', { ...COMMITTED, held: indexes(1, 2, 3) }, prepared(stayer), 'move', ''],
    ['a newcomer before q confirmations', COMMITTED, newcomer, '', RECEIVE],
    ['a restored guardian', { ...COMMITTED, held: indexes(1, 2, 4) }, restored(stayer), 'move', RECEIVE],
    ['a settlement, which needs no confirmations', SETTLED, leaver, 'confirm-commit move', ''],
    [
      'a guardian that was offline throughout',
      { ...COMMITTED, held: indexes(1, 2, 4) },
      starting(unaware(stayer)),
      'store-successor confirm-commit move',
      '',
    ],
  ],
  moved: [
    ['a guardian with its parts', COMMITTED, moved(stayer), 'activate (invite) erase', ''],
    ['a guardian without its parts', COMMITTED, late(stayer), '(invite) erase', RECEIVE],
    ['a guardian that is active', { ...COMMITTED, active: indexes(3) }, moved(stayer), '(invite) erase', ''],
    ['a guardian that has left', COMMITTED, moved(leaver), '(invite) erase', ''],
    ['all active', ACTIVE, moved(newcomer), 'erase', ''],
    ['an erasure that is not reported yet', ACTIVE, wiped(stayer), 'erase', ''],
    ['a node that is in neither config', ERASED, moved(outsider), '', ''],
    ['missing agreements', { ...ERASED, agreed: null }, moved(stayer), '', ''],
  ],
  erased: [
    ['a guardian that stays', ERASED, wiped(stayer), '', ''],
    ['a guardian that has left', ERASED, wiped(leaver), '', ''],
    ['a guardian that has old keys again', ERASED, moved(stayer), 'erase', ''],
    ['a newcomer still missing', { ...ERASED, active: indexes(1, 3, 4, 5, 6) }, wiped(stayer), '(invite)', ''],
    ['a late abort certificate', { ...ERASED, certificate: ABORTED.certificate }, wiped(stayer), '', ''],
    ['a late dispute', { ...ERASED, certificate: null, needsSettlement: true }, wiped(stayer), '', JUDGE],
  ],
  aborted: [
    ['a guardian in the old epoch', ABORTED, stayer, 'abort', ''],
    ['a guardian that had moved', ABORTED, late(stayer), 'abort', ''],
    ['a proposal that was never agreed', { ...ABORTED, agreed: null }, unaware(conductor), 'abort', ''],
    ['a guardian that another reshare has moved', ABORTED, elsewhere(stayer), 'abort', ''],
  ],
  disputed: [
    ['a guardian in the old epoch', DISPUTED, stayer, 'halt', `${DEAL} ${RECEIVE}`],
    ['a guardian that was offline', DISPUTED, unaware(stayer), 'store-successor halt', DEAL],
    ['a guardian that had moved', DISPUTED, moved(stayer), 'halt', DEAL],
  ],
  superseded: [
    ['an open reshare', DEALING, elsewhere(conductor), '', ''],
    ['a disputed reshare', DISPUTED, elsewhere(unaware(stayer)), '', ''],
  ],
};

describe.each(Object.entries(TABLE))('planReshare in the phase %s', (phase, rows) => {
  it.each(rows)('plans for %s', (_, record, local, control, bulk) => {
    const plan = planReshare(record, local, issuedAt);
    expect([plan.phase, summarize(plan.control), summarize(plan.bulk)]).toEqual([phase, control, bulk]);
  });
});

describe('the arguments of planned actions', () => {
  it('name the guardian and the agreed config', () => {
    const { control, bulk } = planReshare(FREEZING, stayer, issuedAt);
    expect(control).toMatchObject([{ index: 3 }, { index: 3, agreed: { id: agreed.id } }]);
    expect(bulk.slice(1)).toMatchObject(Array(4).fill({ index: 3, agreed: { id: agreed.id } }));
  });

  it.each([
    ['stays', stayer, 2],
    ['joins', newcomer, 2],
    ['leaves', leaver, 1],
  ])('have a guardian that %s report its erasure in an epoch that it belongs to', (_, local, epoch) => {
    expect(planReshare(ACTIVE, moved(local), issuedAt).control).toMatchObject([{ type: 'erase', signIn: { epoch } }]);
  });

  it.each([
    ['keep aborted data until a week after the deadline', stayer, deadline + WEEK - 1, false],
    ['discard aborted data a week after the deadline', stayer, deadline + WEEK, true],
    ['keep aborted data on a guardian that had moved', moved(stayer), issuedAt, false],
    ['discard aborted data at once after another reshare', elsewhere(stayer), issuedAt, true],
  ])('%s', (_, local, now, mayDiscard) => {
    expect(planReshare(ABORTED, local, now).control).toEqual([{ type: 'abort', mayDiscard }]);
  });
});
