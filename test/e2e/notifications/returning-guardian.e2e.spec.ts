// @tier full
/** A guardian that was away while a claim went on tells the owner how it stands now. */
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { changeOwnerContact, recover } from '@wardkeep/client/internal';
import { approveOn, claimAs, enrolPerson, untilReleasable } from '../support/claims/index.js';
import { RunningFederation, waitFor } from '../harness/index.js';
import { MailInbox } from '../support/mail-inbox.js';
import { mustSucceed } from '../support/wardkeep.js';

const MAIL = 'ada@example.org';
let federation: RunningFederation;
let inbox: MailInbox;

beforeAll(async () => {
  [federation, inbox] = await Promise.all([
    RunningFederation.found({ inProcess: true, guardians: 3, policies: { recoveryDelaySeconds: 0 } }),
    MailInbox.start(),
  ]);
});
afterAll(async () => {
  await federation?.close();
  await inbox?.close();
});

it('mails the release, and drops the warning that it had queued before it left', async () => {
  const away = federation.at(3);
  const waiting = async () => (await mustSucceed('guardian', 'mail', '--dir', away.folder)).waiting;
  const owner = await enrolPerson(federation);
  await changeOwnerContact(owner.device, { backupId: owner.backupId, mail: MAIL });
  await inbox.serve(away);
  inbox.rejection = '451 4.3.0 Try again later';
  const claim = await claimAs(federation, owner.identity, { approvedBy: [1] });
  await waitFor(
    'a failed warning',
    async () => (await mustSucceed('guardian', 'mail', '--dir', away.folder)).lastError,
  );
  await away.stop();

  await approveOn([federation.at(2)], claim, owner.identity);
  await untilReleasable(claim);
  await recover(claim.device, { memorable: owner.memorable });
  inbox.rejection = null;
  await away.start();
  await waitFor('the mail', async () => inbox.mails.length > 0 && (await waiting()) === 0, 60_000);
  expect(inbox.mails.map(({ subject }) => subject)).toEqual(['Wardkeep: Your backup was released']);
}, 120_000);
