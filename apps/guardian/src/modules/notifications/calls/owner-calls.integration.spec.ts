// @tier ci
import { afterEach, beforeEach, expect, it, jest } from '@jest/globals';
import { systemRng } from '@wardkeep/crypto/internal';
import { buildPolicy, claimantMailTurns, EMPTY_PLAN, type SealedBackup } from '@wardkeep/protocol/internal';
import { keyOf, textOf } from '../../../testing/claimants.fixture.js';
import { describeOnBothEngines } from '../../../testing/databases.js';
import { DAY } from '../../../testing/heirs.fixture.js';
import { OWN_INDEX } from '../../../testing/node-under-test.js';
import { CasesService } from '../../cases/cases.service.js';
import { OwnerPauseService } from '../../claims/pause/owner-pause.service.js';
import { idOf } from '../../claims/status/owner-node.fixture.js';
import { type OwnerMail, startOwnerMail } from '../mail/owner-mail.fixture.js';
import { NodeTaskRegistry } from '../tasks/node-task-registry.js';
import { ChangeCallsService } from './change-calls.service.js';
import { OwnerCallsService } from './owner-calls.service.js';

const HERS = '+254712345678';
const THIEFS = '+254722000111';
const OPERATOR = { name: 'console', via: 'console' } as never;
const planWith = (contact: string, language = 'en') => ({ ...EMPTY_PLAN, owner: { contact, mail: null, language } });

describeOnBothEngines('the task “Tell the owner”', (databases) => {
  let her: OwnerMail;
  let node: OwnerMail['node'];
  let wallet: SealedBackup;
  beforeEach(async () => {
    her = await startOwnerMail(await databases.open());
    ({ node } = her);
    wallet = await her.add('ada', 'wallet', { plan: planWith(HERS) });
    await her.after();
  });
  afterEach(() => her.mail.stop());

  const calls = () => node.get(OwnerCallsService).list();
  const summary = async () =>
    (await calls()).map(({ reasons, messages }) => [reasons.join(), ...messages.map(({ number }) => number)]);
  const finishAll = async () => {
    for (const { id } of await calls()) await node.get(OwnerCallsService).finish(id, OPERATOR);
  };
  const approvedHere = async () => {
    const built = await node.openClaim();
    await node.voteAs(OWN_INDEX, built.claim.id);
    return built;
  };
  const remove = () => node.sayAs('ada', 'deletion', { backupId: idOf(wallet), nonce: 'A'.repeat(43) });
  async function change(number: number, plan: ReturnType<typeof planWith>, paths = {}) {
    const { body } = wallet.policy;
    const wanted = { number, paths: { ...body.paths, ...paths }, plan };
    const signer = { membership: node.federation.membership, ownerKey: keyOf('ada'), issuedAt: node.clock.now() };
    const { policy, parcels } = await buildPolicy({ ...signer, backupId: body.backupId, policy: wanted }, systemRng);
    await node.statements.accept({ text: policy.text, parcels: [...parcels] }, 'client');
  }
  /** Lets every guardian's turn come. */
  const afterAllTurns = async () => {
    await her.after();
    await her.after(node.config.guardians.length * DAY);
  };

  it('goes to a guardian who approves, with a link that pauses the claim, and moves no date', async () => {
    const built = await node.openClaim();
    await node.approve(built.claim.id, 0);
    expect(await calls()).toEqual([]);
    await node.voteAs(OWN_INDEX, built.claim.id);
    const days = await her.ada.daysLeft(built, wallet);
    const [call] = await calls();
    expect(call).toMatchObject({ claimId: built.claim.id, reasons: ['recovery'], messages: [{ number: HERS }] });
    expect(call?.messages[0]?.text).toMatch(/This is for L[^\d]*ADA MARIA\. Someone has asked/);
    expect(await node.get(NodeTaskRegistry).list()).toEqual([{ kind: 'tell-owner', key: call?.id }]);

    await finishAll();
    expect(await calls()).toEqual([]);
    expect(await her.ada.daysLeft(built, wallet)).toBe(days);

    const token = /#\/pause\/(\S+)$/.exec(call?.messages[0]?.text ?? '')?.[1] ?? '';
    await node.get(OwnerPauseService).pause(token);
    expect(await her.ada.daysLeft(built, wallet)).toBe(days + 7);
  });

  it('is named in the poll of the cases, which derives each claim once', async () => {
    await approvedHere();
    const ids = (await calls()).map(({ id }) => id);
    expect(ids).toHaveLength(1);
    const poll = (mayCall: boolean) => node.get(CasesService).list({ status: 'todo', limit: 10 }, mayCall);
    await her.after();
    const loads = jest.spyOn(node.standing, 'readRecord');
    expect((await poll(true)).callIds).toEqual(ids);
    expect(loads).toHaveBeenCalledTimes(1);
    loads.mockRestore();

    expect(await poll(false)).not.toHaveProperty('callIds');
    await finishAll();
    expect((await poll(true)).callIds).toEqual([]);
  });

  it('leaves the inbox open if the calls cannot be listed', async () => {
    await approvedHere();
    jest.spyOn(node.get(ChangeCallsService), 'list').mockRejectedValue(new Error('damaged'));
    const inbox = await node.get(CasesService).list({ status: 'todo', limit: 10 }, true);
    expect(inbox.counts.open).toBe(1);
    expect(inbox).not.toHaveProperty('callIds');
    await expect(calls()).rejects.toThrow('damaged');
  });

  it('says so if the backup has been opened before the guardian has written', async () => {
    const built = await approvedHere();
    await node.approve(built.claim.id, 0);
    const text = async () => (await calls())[0]?.messages[0]?.text;
    expect(await text()).not.toContain('already been opened');
    await her.after();
    await her.after(8 * DAY);
    expect(await her.ada.release(built, wallet)).toBe('ok');
    expect(await text()).toContain('already been opened');
  });

  it('goes to a guardian who admits heirs, in the owner’s language', async () => {
    await change(2, planWith(HERS, 'es'));
    const built = await her.heirs.claim();
    expect(await calls()).toEqual([]);
    await her.heirs.admitAs(OWN_INDEX, built);
    await node.identityChecked(built.claim.id);
    expect(await summary()).toEqual([['inheritance', HERS]]);
    expect((await calls())[0]?.messages[0]?.text).toMatch(/ha fallecido.*\.es$/);
  });

  it('ends with her veto, and returns when guardians override her key', async () => {
    const since = node.clock.now();
    await her.after(DAY);
    const built = await approvedHere();
    await node.approve(built.claim.id, 0);
    await her.ada.veto(built, wallet);
    expect(await calls()).toEqual([]);
    const about = { claimId: built.claim.id, backupId: idOf(wallet), ownerKey: textOf(keyOf('ada')) };
    for (const index of node.quorum) await node.takeAs(index, 'dated-override', { ...about, since });
    expect(await summary()).toEqual([['overridden', HERS]]);
  });

  it('lists her former number for 30 days after a thief has put in his', async () => {
    await change(2, planWith(THIEFS));
    await afterAllTurns();
    expect(await summary()).toEqual([['renumbered', THIEFS, HERS]]);
    await finishAll();
    await approvedHere();
    expect(await summary()).toEqual([['recovery', THIEFS, HERS]]);
    await finishAll();

    await her.after(31 * DAY);
    await remove();
    await afterAllTurns();
    expect(await summary()).toEqual([['deleted', THIEFS]]);
  });

  it('joins an owner’s changes in one task, which a later change keeps open', async () => {
    await change(2, planWith(HERS), { recovery: { delaySeconds: 0 } });
    await afterAllTurns();
    const [first] = await calls();
    await remove();
    await afterAllTurns();
    await node.get(OwnerCallsService).finish(first?.id ?? '', OPERATOR);
    expect(await summary()).toEqual([['deleted,loosened', HERS]]);
    expect((await calls())[0]?.messages[0]?.text).not.toContain('http');
  });

  it('follows a renewal under another name, which her own claim would not find', async () => {
    await her.add('ada', 'wallet', { backupVersion: 2, number: 2, lookup: 'another', plan: planWith(HERS) });
    await afterAllTurns();
    expect(await summary()).toEqual([['renamed', HERS]]);
  });

  it('asks for no call about a renewal, or about an item without a number', async () => {
    await her.add('ada', 'wallet', { backupVersion: 2, number: 2, plan: planWith(HERS) });
    await node.sayAs('ada', 'deletion', { backupId: idOf(her.first), nonce: 'A'.repeat(43) });
    await afterAllTurns();
    expect(await calls()).toEqual([]);
  });

  /** An owner for whom this guardian has the given turn. */
  async function deletedByOwnerWith(turn: number) {
    const indexes = node.config.guardians.map(({ index }) => index);
    const names = Array.from({ length: 64 }, (_, at) => `owner${at}`);
    const name = names.find((each) => claimantMailTurns(textOf(keyOf(each)), indexes)[turn] === OWN_INDEX) ?? '';
    const item = await her.add(name, 'wallet', { plan: planWith(HERS) });
    await node.sayAs(name, 'deletion', { backupId: idOf(item), nonce: 'A'.repeat(43) });
    await her.after();
  }

  it('goes at once to the guardian whose turn is first', async () => {
    await deletedByOwnerWith(0);
    expect(await summary()).toEqual([['deleted', HERS]]);
  });

  it.each([
    ['nobody has told her', null, 1],
    ['a peer has told her', 1, 0],
  ])('reaches the second guardian a day later if %s', async (_, sentAt, count) => {
    her.peers.say = () => ({ sentAt });
    await deletedByOwnerWith(1);
    await her.after(DAY - 60_000);
    expect(await calls()).toEqual([]);
    await her.after(60_000);
    expect(await calls()).toHaveLength(count);
  });
});
