// @tier ci
import { afterEach, beforeEach, expect, it, jest } from '@jest/globals';
import { ClockWatch } from '../../../platform/clock/clock.js';
import { describeOnBothEngines } from '../../../testing/databases.js';
import { APPROVE, DAY, DEATH, heirsOn } from '../../../testing/heirs.fixture.js';
import { operatorOf, START } from '../../../testing/claimants.fixture.js';
import { eventually } from '../../../testing/test-federation.js';
import { OperatorsRepository } from '../../auth/operators.repository.js';
import { VoteService } from '../../claims/voting/vote.service.js';
import { headerOf, type MailingNode, startMailingNode } from '../mailing-node.fixture.js';

describeOnBothEngines('mail about the tasks in an inheritance', (databases) => {
  let notified: MailingNode;
  beforeEach(async () => {
    // The fake clock stands still. After two seconds the outbox would take it as set back, and end every quiet time.
    jest.spyOn(ClockWatch.prototype, 'wasSetBack').mockReturnValue(false);
    notified = await startMailingNode(await databases.open());
  });
  afterEach(async () => {
    jest.restoreAllMocks();
    await notified.stop();
  });

  it('announces an unsigned match at once, even just after the mail about the claim', async () => {
    const { node } = notified;
    const heirs = heirsOn(node);
    const { mails } = await notified.start();
    jest.spyOn(node.get(OperatorsRepository), 'listVotersMail').mockResolvedValue(['ann@example.org']);
    const toAnn = () => mails.filter((mail) => headerOf(mail, 'To') === 'ann@example.org');
    // A death before her enrolment would raise a question about her key as well.
    const date = new Date(START + 3 * DAY).toISOString().slice(0, 10);
    node.clock.time = START + 5 * DAY;
    const built = await heirs.claim();
    await eventually(() => toAnn().length === 1);
    expect(headerOf(toAnn()[0]!, 'Subject')).toContain('A new inheritance claim needs admission');
    for (const index of node.fewer) await heirs.approveAs(index, built, { date });
    await node.identityChecked(built.claim.id);
    await node
      .get(VoteService)
      .vote(built.claim.id, { ...APPROVE, death: { ...DEATH, date } }, await operatorOf('admin'));
    await eventually(() => toAnn().length === 2);
    expect(headerOf(toAnn()[1]!, 'Subject')).toContain('An inheritance needs your match');
    expect(toAnn()[1]).toContain('- Sign the match, so that the waiting period can start (1 case)');
  });
});
