// @tier ci
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { describeOnBothEngines } from '../../../../testing/databases.js';
import { DAY } from '../../../../testing/heirs.fixture.js';
import { idOf } from '../../../claims/status/owner-node.fixture.js';
import { type OwnerMail, planFor, startOwnerMail } from '../owner-mail.fixture.js';

const MOVE = 'The app has a new address: please move your keys';
const [FIRST, SECOND] = ['https://app.example', 'https://new.example/wardkeep'];
const HOUR = 3_600_000;

describeOnBothEngines('the mail about a new home', (databases) => {
  let her: OwnerMail;
  let node: OwnerMail['node'];
  beforeEach(async () => {
    her = await startOwnerMail(await databases.open());
    ({ node } = her);
  });
  afterEach(() => her.mail.stop());

  async function sign(number: number, url: string, { holder = 'Valley Software', by = node.quorum } = {}) {
    for (const index of by) await node.takeAs(index, 'app-home', { configId: node.config.id, number, url, holder });
    node.clock.time += 1000;
  }

  it('goes once to each owner’s address that enrolled before q guardians signed the first home', async () => {
    await her.add('laptop', 'b');
    await sign(1, FIRST, { by: node.fewer });
    expect(await her.after(HOUR)).toEqual([]);
    await sign(1, FIRST, { by: node.quorum.slice(0, 1) });
    await her.add('bob', 'a', { plan: planFor('bob@example.org') });
    expect(await her.after()).toEqual([MOVE]);
    expect(her.text()).toMatch(
      /app\.example.*Valley Software.*two of your guardians.*app\.example\/#\/move\?guardians=/s,
    );
    expect(['bob', 'notary', 'cara'].flatMap((name) => her.subjectsTo(`${name}@example.org`))).toEqual([]);
    expect(await her.after(DAY)).toEqual([]);
  });

  it('follows each change of address, but not another holder or a signature in a new epoch', async () => {
    await sign(1, FIRST);
    await her.after();
    await her.add('bob', 'a', { plan: planFor('bob@example.org') });
    await sign(2, FIRST, { holder: 'Hill Software' });
    await node.moveTo({});
    await sign(1, FIRST, { holder: 'Hill Software' });
    expect([await her.after(), her.subjectsTo('bob@example.org')]).toEqual([[], []]);
    await sign(2, SECOND);
    expect([await her.after(), her.subjectsTo('bob@example.org')]).toEqual([[MOVE], [MOVE]]);
    await sign(3, FIRST);
    expect(await her.after()).toEqual([MOVE]);
  });

  it('is left to a peer that has sent it', async () => {
    her.peers.say = () => ({ canSend: true, sentAt: node.clock.now() });
    await sign(1, FIRST);
    expect([await her.after(), await her.after(DAY)]).toEqual([[], []]);
  });

  it('is sent in this guardian’s turn if its peers could send it and do not, as those of an earlier release', async () => {
    her.peers.say = () => ({ canSend: true });
    await sign(1, FIRST);
    expect([...(await her.after()), ...(await her.after(HOUR))]).toEqual([MOVE]);
  });

  it('names only the newer home if the earlier one’s mail was still queued', async () => {
    her.server.failures.set('MAIL FROM', '451 4.3.0 try again later');
    await sign(1, FIRST);
    await her.after();
    await sign(2, SECOND);
    her.server.failures.clear();
    expect(await her.after(HOUR)).toEqual([MOVE]);
    expect(her.text()).not.toContain(FIRST);
  });

  it('is not sent for a deleted backup', async () => {
    await node.sayAs('ada', 'deletion', { backupId: idOf(her.first), nonce: 'A'.repeat(43) });
    await sign(1, FIRST);
    expect(await her.after()).toEqual(['A backup of yours was deleted']);
  });

  it('is not sent by a guardian that first looks 60 days later', async () => {
    await sign(1, FIRST);
    expect(await her.after(60 * DAY)).toEqual([]);
  });

  it('is not needed for a queued warning to link to the home of the time when it leaves', async () => {
    her.server.failures.set('MAIL FROM', '451 4.3.0 try again later');
    const { claim } = await node.openClaim();
    await node.voteAs(node.quorum[0]!, claim.id);
    await her.after();
    await sign(1, FIRST);
    her.server.failures.clear();
    await her.after(HOUR);
    expect(her.text().replaceAll('=3D', '=')).toContain(`${FIRST}/#/backups?claim=${claim.id}&guardians=wk1`);
  });
});
