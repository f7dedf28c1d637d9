// @tier full
/** While an owner's device is off, every guardian that it knows is replaced and switched off. */
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { changeOwnerContact, checkUp, claimStatus, join, vetoFromWarning } from '@wardkeep/client/internal';
import { approveOn, claimAs, enrolPerson } from '../support/claims/index.js';
import { type GuardianNode, RunningFederation, waitFor } from '../harness/index.js';
import { acceptAll, agreeAll, startNewcomers, untilStage } from '../harness/reshares.js';
import { appLinkIn, guardiansIn, MailInbox } from '../support/mail-inbox.js';

const MAIL = 'ada@example.org';
let federation: RunningFederation;
let inbox: MailInbox;

beforeAll(async () => {
  [federation, inbox] = await Promise.all([
    RunningFederation.found({ inProcess: true, guardians: 3 }),
    MailInbox.start(),
  ]);
});
afterAll(async () => {
  await federation?.close();
  await inbox?.close();
});

async function replace(guardians: readonly GuardianNode[], leaving: number[], names: string[]) {
  const { nodes, cards } = await startNewcomers(federation.world, names);
  const reshareId = await agreeAll(guardians, { reason: 'retirement', leaving, joining: cards });
  await acceptAll(nodes, reshareId);
  const gone = leaving.map((index) => federation.at(index));
  const after = [...guardians.filter((node) => !gone.includes(node)), ...nodes];
  await untilStage(after, reshareId, 'done');
  await federation.stopAll(leaving);
  return after;
}

it('lets her veto with one newcomer’s warning', async () => {
  const owner = await enrolPerson(federation);
  await changeOwnerContact(owner.device, { backupId: owner.backupId, mail: MAIL });
  const claim = await claimAs(federation, owner.identity);
  const between = await replace(federation.nodes.toReversed(), [1, 2], ['Dora', 'Emil']);
  const newcomers = await replace(between, [3], ['Fern']);
  const last = newcomers.at(-1)!;
  await inbox.serve(last);
  await approveOn([last], claim, owner.identity);
  const link = appLinkIn(await waitFor('the warning', () => inbox.warningsFrom(last, MAIL)[0], 60_000));
  expect(link.split('&')[0]).toBe(`${federation.home}/#/backups?claim=${claim.claimId}`);
  // Before q approvals a claimant is not told of a veto.
  await approveOn(newcomers.slice(0, 1), claim, owner.identity);

  await expect(vetoFromWarning(owner.device, link)).rejects.toThrowCode('TOO_FEW_GUARDIANS');
  await join(owner.device, guardiansIn(link));
  const outcomes = await vetoFromWarning(owner.device, link);
  expect(outcomes.filter(({ outcome }) => outcome === 'ok').length).toBeGreaterThanOrEqual(2);
  await join(claim.device, guardiansIn(link));
  expect((await claimStatus(claim.device)).status).toBe('vetoed');
  expect((await checkUp(owner.device)).backups).toMatchObject([{ healthy: 3 }]);
}, 240_000);
