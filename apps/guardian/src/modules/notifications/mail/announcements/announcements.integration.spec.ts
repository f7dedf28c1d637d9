// @tier full
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { OwnerChangeScanService } from './owner-change-scan.service.js';
import { describeOnBothEngines } from '../../../../testing/databases.js';
import { DAY } from '../../../../testing/heirs.fixture.js';
import { idOf } from '../../../claims/status/owner-node.fixture.js';
import { RecipientsService } from '../../queue/recipients.service.js';
import { type OwnerMail, planFor, startOwnerMail } from '../owner-mail.fixture.js';

describeOnBothEngines('announcements of what an owner key has changed', (databases) => {
  let her: OwnerMail;
  let node: OwnerMail['node'];
  beforeEach(async () => {
    her = await startOwnerMail(await databases.open());
    ({ node } = her);
  });
  afterEach(() => her.mail.stop());

  const DELETED = 'A backup of yours was deleted';
  const REPLACED = 'A backup of yours was replaced';
  const remove = (item = her.first) => node.sayAs('ada', 'deletion', { backupId: idOf(item), nonce: 'A'.repeat(43) });
  const version = (number: number) => ({ backupVersion: number, number });

  it('sends one dated mail for the deletion of two items, to the owner only', async () => {
    const second = await her.add('ada', 'a');
    expect(await her.after()).toEqual([]);
    await remove();
    await remove(second);
    expect(await her.after()).toEqual([DELETED]);
    expect(her.text()).toMatch(/On 1 January 2031.*Your guardians keep/);
    expect(her.subjectsTo('notary@example.org')).toEqual([]);
    expect(await her.after(DAY)).toEqual([]);
  });

  it('tells her of the first guardian who signs an erasure, while she can still object', async () => {
    const { id: closedBy } = await remove();
    expect(await her.after()).toEqual([DELETED]);
    await node.takeAs(2, 'erasure', { backupId: idOf(her.first), manifestIds: [her.first.manifest.id], closedBy });
    expect(await her.after()).toEqual(['Your guardians are erasing a closed backup']);
    expect(her.subjectsTo('notary@example.org')).toEqual([]);
  });

  it.each([
    [30 * DAY - 1, [DELETED]],
    [30 * DAY, []],
  ])('tells her that a thief changed the address, and %i ms later sends her %j', async (ms, subjects) => {
    await her.change(her.first, 2, 'thief@example.org');
    expect(await her.after()).toEqual(['Your address for warnings was changed']);
    expect(her.subjectsTo('thief@example.org')).toEqual([]);
    node.clock.time += ms;
    await remove();
    expect(await her.after(DAY)).toEqual(subjects);
    expect(her.subjectsTo('thief@example.org')).toEqual([DELETED]);
  });

  it.each([
    [30 * DAY - 1, [DELETED]],
    [30 * DAY, []],
  ])('sends the address of a version that was replaced %i ms ago %j', async (ms, subjects) => {
    await node.enrol('ada', {}, { ...version(2), plan: planFor('new@example.org') });
    await her.after();
    node.clock.time += ms;
    await remove();
    expect(await her.after(DAY)).toEqual(subjects);
  });

  it('lists only the owner of an item that was deleted 30 days ago, and no heir', async () => {
    await remove();
    const rows = await node.backups.listLive(node.db, idOf(her.first));
    const rolesAfter = async (ms: number) => {
      const asked = { kind: 'inheritance', opened_at: node.clock.now() + ms } as const;
      return (await node.get(RecipientsService).list(asked, rows)).map(({ place }) => place.role);
    };
    expect(await rolesAfter(30 * DAY - 1)).toContain('executors');
    expect(await rolesAfter(30 * DAY)).toEqual(['owner']);
  });

  it('announces a looser condition, but not a stricter one', async () => {
    await her.change(her.first, 2, 'ada@example.org', { recovery: { delaySeconds: 7 * 86_400 } });
    expect(await her.after()).toEqual([]);
    await her.change(her.first, 3, 'ada@example.org', { recovery: { delaySeconds: 0 } });
    expect(await her.after()).toEqual(['The conditions of your backup were changed']);
  });

  it('announces a renewal at its commit, with its other changes in the same mail', async () => {
    const renewal = ['ada', { delaySeconds: 0 }, { ...version(2), plan: planFor('thief@example.org') }] as const;
    await node.stage(...renewal);
    expect(await her.after()).toEqual([]);
    await node.enrol(...renewal);
    expect(await her.after()).toEqual([REPLACED]);
    expect(her.text()).toMatch(/new version.*eased the conditions.*removed this email address/s);
  });

  it('limits a stranger to one mail a day, which neither drops a change nor delays another kind', async () => {
    const subjects = [];
    for (const device of ['one', 'two', 'three']) {
      await her.add(device, 'a');
      await her.add(device, 'a', version(2));
      subjects.push(...(await her.after()));
    }
    expect(subjects).toEqual([REPLACED]);
    await remove();
    expect(await her.after()).toEqual([DELETED]);
    expect(await her.after(DAY)).toEqual([REPLACED]);
    expect(her.text()).toContain('More changes of this kind');
    expect(await her.after(DAY)).toEqual([]);
  });

  const start = () => node.get(OwnerChangeScanService).onApplicationBootstrap();
  const forgetCursor = () => node.db.write((tx) => tx.execute("DELETE FROM settings WHERE key = 'announcements'"));

  it('announces what arrived between the first start and a restart before any sweep', async () => {
    await forgetCursor();
    await start();
    node.clock.time += DAY;
    await remove();
    await start();
    expect(await her.after()).toEqual([DELETED]);
  });

  it('announces nothing from before an upgrade or a restore, stored or fetched later, but survives a restart', async () => {
    const [second, third] = [await her.add('ada', 'a'), await her.add('ada', 'b')];
    await remove();
    const text = node.signAsOwner('ada', 'deletion', { backupId: idOf(second), nonce: 'A'.repeat(43) });
    node.clock.time += DAY;
    await forgetCursor();
    await start();
    await node.statements.accept({ text }, 'peer/2', 0);
    expect(await her.after()).toEqual([]);
    await remove(third);
    node.clock.time += DAY;
    await start();
    expect(await her.after()).toEqual([DELETED]);
  });
});
