// @tier ci
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { caseView, keyHistory } from '@wardkeep/operator';
import type { BuiltClaim } from '@wardkeep/protocol/internal';
import { codeOf, IDENTITY, keyOf, OPERATOR, textOf } from '../../testing/claimants.fixture.js';
import { buildRecoveryNode, type RecoveryNode } from '../../testing/claims-node.fixture.js';
import { describeOnBothEngines } from '../../testing/databases.js';
import { APPROVE, DEATH, heirsOn, INHERITANCE_POLICY } from '../../testing/heirs.fixture.js';
import { OWN_INDEX } from '../../testing/node-under-test.js';
import { BELOW_FLOOR, reportVersion } from '../../testing/versions.fixture.js';
import { KeyHistoryService } from '../cases/key-history.service.js';
import { VotesController } from '../cases/votes.controller.js';
import { DateOfDeathService } from './date-of-death.service.js';

describeOnBothEngines('the date of death in an approval', (databases) => {
  let node: RecoveryNode;
  let heirs: ReturnType<typeof heirsOn>;
  let built: BuiltClaim;
  beforeEach(async () => {
    node = await buildRecoveryNode(await databases.open());
    heirs = heirsOn(node);
    await node.enrol('ada', undefined, { heirs: INHERITANCE_POLICY });
    built = await heirs.claim();
  });
  afterEach(() => node.stop());

  const vote = (date: string) =>
    codeOf(() => node.get(VotesController).vote(built.claim.id, { ...APPROVE, death: { ...DEATH, date } }, OPERATOR));
  const correct = (date: string) => codeOf(() => node.get(DateOfDeathService).correct(built.claim.id, date, OPERATOR));
  const getCase = async () => caseView.parse(await node.cases.get(built.claim.id));
  const getHistory = async () =>
    keyHistory.parse(await node.get(KeyHistoryService).get(built.claim.id, textOf(keyOf('ada'))));
  const countedDates = async () =>
    (await getCase()).votes.filter(({ counts }) => counts).map(({ death }) => death?.date);

  it.each(['0000-01-01', '1940-03-05', '9999-12-31'])('leaves a case readable if it was stored as %s', async (date) => {
    await heirs.approveAs(OWN_INDEX, built, { date });
    for (const index of node.others.slice(0, node.quorum.length - 1)) await heirs.approveAs(index, built);
    await node.identityChecked(built.claim.id);
    const { keyQuestions } = await getCase();
    expect(keyQuestions).toMatchObject([
      { kind: 'late-change', since: Math.min(Date.parse(date), Date.parse(DEATH.date)) },
    ]);
    expect((await getHistory()).diedOn).toBe(date);
    expect(await correct(DEATH.date)).toBe('ok');
    expect((await getCase()).keyQuestions).toMatchObject([{ since: Date.parse(DEATH.date) }]);
  });

  it('must be after the birth, and not after today in any time zone', async () => {
    node.clock.time = Date.parse('2031-01-01T10:00Z') - 1;
    for (const date of ['1940-03-05', IDENTITY.dateOfBirth, '2031-01-02'])
      expect(await vote(date)).toBe('DEATH_DATE_INVALID');
    expect(await countedDates()).toEqual([]);
    node.clock.time += 1;
    expect(await vote('2031-01-02')).toBe('ok');
    expect(await correct('2031-01-03')).toBe('DEATH_DATE_INVALID');
  });

  it('is corrected once per new date, also by approving again, and without an equivocation', async () => {
    expect(await correct('2030-11-01')).toBe('NOT_APPROVED_HERE');
    await vote('2003-11-02');
    expect([await correct('2030-11-01'), await correct('2030-11-01'), await vote(DEATH.date)]).toEqual([
      'ok',
      'ok',
      'ok',
    ]);
    expect(await countedDates()).toEqual([DEATH.date]);
    expect(await getCase()).toMatchObject({ approvals: 1, equivocations: [], votes: [{}, {}, {}] });
    expect((await getHistory()).diedOn).toBe(DEATH.date);
  });

  it('is corrected only with q guardians at the version floor, and never so often that a rejection would not fit', async () => {
    await vote('2030-11-01');
    await reportVersion(node, node.quorum, BELOW_FLOOR);
    expect(await correct('2030-11-02')).toBe('GUARDIAN_OUTDATED');
    await reportVersion(node, node.quorum);
    const codes = [];
    for (const day of [2, 3, 4, 5]) codes.push(await correct(`2030-11-0${day}`));
    expect(codes).toEqual(['ok', 'ok', 'ok', 'STATEMENTS_TOO_MANY']);
    await node.votes.vote(built.claim.id, { decision: 'reject', documents: [] }, OPERATOR);
    expect(await correct('2030-11-05')).toBe('NOT_APPROVED_HERE');
  });
});
