// Gives a federation the history that a release's fixtures hold. Only the release's own programs write to it.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { approveOn } from '../e2e/support/claims/people.js';
import { collectCards, holdCeremony } from '../e2e/harness/ceremony.js';
import type { GuardianNode } from '../e2e/harness/guardian-node.js';
import { acceptAll, agreeAll, reshareViewOn, untilStage } from '../e2e/harness/reshares.js';
import { waitFor } from '../e2e/harness/wait.js';
import { leaveAnswers } from './freeze-answers.js';
import { leaveAttachment } from './freeze-attachments.js';
import { leaveByName } from './freeze-by-name.js';
import { interruptDevices } from './freeze-devices.js';
import { listMembers } from './freeze-members.js';
import { PortalUser } from './freeze-portal.js';
import { leaveRecords } from './freeze-records.js';
import { type Stage, stateOf } from './freeze-stage.js';
import { overrideThief } from './freeze-theft.js';
import { interruptWallets, protectWallets, WALLETS } from './freeze-wallets.js';
import type { ReleaseSet } from './release-set.js';

const base64 = (secret: string): string => Buffer.from(secret).toString('base64');

const RENEWED = {
  identity: { surname: 'ገብረማርያም', givenNames: 'ሰላም', dateOfBirth: '1961-08-12' },
  memorable: 'The boat we called Märgit sank in 1987! ጀልባዋ፡ሰመጠች።',
  secrets: {
    wallet: base64('legal winner thank year wave sausage worth useful legal winner thank yellow'),
    'all bytes': Buffer.from(Array.from({ length: 256 }, (_, byte) => byte)).toString('base64'),
  },
};
const WILL = {
  identity: { surname: 'Петров', givenNames: 'Юрий', dateOfBirth: '1944-02-29' },
  executor: { surname: "O'Neill", givenNames: 'Karin', dateOfBirth: '1975-11-30' },
  memorable: 'seven green lamps over a quiet harbour',
  secrets: { will: base64('The house goes to Karin.') },
};
const PORTAL = {
  identity: { surname: 'Núñez', givenNames: 'Berta', dateOfBirth: '1984-05-01' },
  memorable: 'the blue kite at Arosa flew in a dry winter',
  note: 'The key is under the third stone.',
};
const KIT_NOTE = 'Ask Karin about the kite.';
const OPERATOR = { name: 'olga', password: 'five quiet owls on a copper roof' };

/** @returns The history's entries for `set.json`. */
export async function makeHistory(stage: Stage): Promise<Omit<ReleaseSet, 'frozenAt' | 'guardians' | 'versions'>> {
  const { cli, browser, nodes, save } = stage;
  const [first] = nodes as [GuardianNode];
  // A trial federation allows waiting periods of seconds.
  await holdCeremony(nodes.slice(0, -1), { policies: { trial: true, openEnrolment: false }, home: stage.home });
  await first.post('/admin/v1/operators', { ...OPERATOR, role: 'admin' });
  const invitation = { label: 'for the village', uses: 30, expiresInSeconds: 30 * 86_400 };
  const invite = String((await first.post('/admin/v1/invites', invitation)).code);
  save('invite.txt', `${invite}\n`);

  await enrolAndRenew(stage, invite);
  await enrolWill(stage, invite);
  await protectWallets(stage, invite);
  const members = await listMembers(stage);
  const owner = await PortalUser.open(browser, stage.home);
  const { kit, sheets } = await owner.enrol(invite, PORTAL, KIT_NOTE);
  save('kit.html', kit);
  save('kit-sheets.html', sheets);
  save('browser/owner.json', await owner.close());

  const state = stateOf(stage, 'claimant');
  const claim = await cli.run('claim', 'open', invite, '--identity-file', cli.file(RENEWED.identity), ...state);
  await approveOn(nodes.slice(0, -1), claim, RENEWED.identity);
  await guessWrong(stage);
  await guessWrong(stage);
  await reshare(nodes);
  await approveOn(nodes.slice(-1), claim, RENEWED.identity);
  const guessesLeft = await guessWrong(stage);
  const theft = await overrideThief(stage, invite);
  await interruptWallets(stage, invite);
  const devices = await interruptDevices(stage, invite);
  const records = await leaveRecords(stage, invite);
  const answers = await leaveAnswers(stage, invite);
  const byName = await leaveByName(stage, invite);
  const attachment = await leaveAttachment(stage, invite);

  const claimant = await PortalUser.open(browser, stage.home);
  const claimId = await claimant.claim(invite, PORTAL.identity);
  save('browser/claimant.json', await claimant.close());
  await approveOn([first], { claimId }, PORTAL.identity);

  const { identity, memorable, note } = PORTAL;
  return {
    epoch: 2,
    operator: OPERATOR,
    renewed: { ...RENEWED, claimId: String(claim.claimId), guessesLeft },
    will: WILL,
    wallets: WALLETS,
    members,
    theft,
    devices,
    records,
    answers,
    byName,
    attachment,
    portal: { identity, memorable, secrets: { Note: base64(note) }, claimId, kitNote: KIT_NOTE, home: stage.home },
  };
}

async function enrolAndRenew(stage: Stage, invite: string): Promise<void> {
  const { cli } = stage;
  const state = stateOf(stage, 'owner');
  const who = [
    '--identity-file',
    cli.file(RENEWED.identity),
    '--memorable-file',
    cli.file(RENEWED.memorable),
    ...state,
  ];
  await cli.run('join', invite, ...state);
  await cli.run('enrol', ...who, ...cli.secretOptions({ wallet: base64('replaced by the renewal') }));
  await cli.run('renew', '--accept-loss', ...who, ...cli.secretOptions(RENEWED.secrets));
}

async function enrolWill(stage: Stage, invite: string): Promise<void> {
  const { cli, browser, devices, save } = stage;
  const state = stateOf(stage, 'testator');
  const heirs = { unlock: 'phrase', executors: [{ ...WILL.executor, contact: '+46 90 555' }], waiting: '1 second' };
  const plan = ['--policy-file', cli.file({ heirs }), '--phrase-file', cli.file(WILL.memorable)];
  const who = ['--identity-file', cli.file(WILL.identity), ...state];
  await cli.run('join', invite, ...state);
  const { backupId } = await cli.run(
    'enrol',
    '--path',
    'inheritance',
    ...who,
    ...plan,
    ...cli.secretOptions(WILL.secrets),
  );
  const testator = await PortalUser.open(browser, stage.home);
  await testator.importState(readFileSync(join(devices, 'testator/state.json')));
  save('letter.html', await testator.saveLetters(String(backupId)));
  await testator.close();
}

/** @returns How many guesses are left. */
async function guessWrong(stage: Stage): Promise<number> {
  const { cli } = stage;
  const state = stateOf(stage, 'claimant');
  await cli.run('claim', 'status', '--wait', ...state);
  const out = cli.newPath();
  const result = await cli.attempt(
    'claim',
    'recover',
    '--memorable-file',
    cli.file(`not ${out}`),
    '--out',
    out,
    ...state,
  );
  if (typeof result.guessesLeft !== 'number')
    throw new Error(`a wrong guess was not counted: ${JSON.stringify(result)}`);
  return Number(result.guessesLeft);
}

async function reshare(nodes: readonly GuardianNode[]): Promise<void> {
  const newcomers = nodes.slice(-1);
  const joining = await collectCards(newcomers);
  const reshareId = await agreeAll(nodes.slice(0, -1), { reason: 'more-guardians', joining });
  await acceptAll(newcomers, reshareId);
  await untilStage(nodes, reshareId, 'done');
  for (const node of nodes)
    await waitFor(
      'the old keys to be erased',
      async () => (await reshareViewOn(node, reshareId)).erased.length >= nodes.length - 1,
      120_000,
    );
}
