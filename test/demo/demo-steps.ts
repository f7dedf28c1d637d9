import { EXIT } from '@wardkeep/cli/dist/command/exit-codes.js';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { mustSucceed, wardkeep, type CommandResult } from '../e2e/support/wardkeep.js';
import type { DemoPerson } from './demo-person.js';
import { DevFederation } from '@wardkeep/cli/dist/trial/dev-federation.js';
import type { Scratch } from './scratch-folder.js';
import type { Story } from './story.js';

/** The guess limit of a path (docs/reference/limits.md). */
const GUESSES = 10;
const APPROVERS = [1, 2, 3] as const;
const SWITCHED_OFF = [4, 5] as const;

/** Creates three nodes in the scratch folder and founds a 2-of-3 federation. */
export async function foundThreeNodeFederation(
  story: Story,
  scratch: Pick<Scratch, 'folder' | 'atEnd'>,
  delaySeconds: number,
): Promise<DevFederation> {
  const sizes = { guardians: 3, recoverThreshold: 2, approvalThreshold: 2 };
  return story.time('start three nodes and run the founding ceremony', async () => {
    const federation = await DevFederation.make({ ...sizes, delaySeconds, folder: join(scratch.folder, 'nodes') });
    scratch.atEnd(() => federation.killNow());
    await federation.start();
    await federation.found(() => undefined);
    return federation;
  });
}

/** Creates a single-use invite on the first guardian. */
export function inviteFrom(federation: DevFederation): Promise<{ readonly code: string }> {
  return federation.first.console.send('createInvite', { body: { uses: 1 } });
}

/** Joins the federation and enrols the seed. Returns the number of receipts. */
export async function enrolSeed(story: Story, anna: DemoPerson, invite: string): Promise<number> {
  await story.time('join the federation', () => mustSucceed('join', invite, '--state', anna.phone));
  const files = ['--identity-file', anna.identityFile, '--memorable-file', anna.memorableFile];
  const secret = ['--secret-file', anna.seedFile, '--label', 'wallet seed', '--kind', 'bip39'];
  const { receipts } = await story.time('enrol (two Argon2id hashes)', () =>
    mustSucceed('enrol', ...files, ...secret, '--state', anna.phone),
  );
  return Number(receipts);
}

/**
 * Anna enrols her wallet seed and loses her phone. Two nodes are then stopped.
 *
 * @param federation - all its nodes are up
 * @returns the invite, which has been used up
 */
export async function enrolOnPhone(story: Story, federation: DevFederation, anna: DemoPerson): Promise<string> {
  story.chapter('Anna enrols her wallet seed');
  const { code: invite } = await inviteFrom(federation);
  story.tell(
    `${federation.first.plan.name} gives her an invite code: ${invite.slice(0, 24)}…`,
    `She could open it in the app, which no guardian serves: ${federation.home}. Here she uses the command line.`,
    `Her newly generated seed: “${anna.seed}”`,
    `Her memorable information (a passphrase): “${anna.memorable}”`,
  );
  const receipts = await enrolSeed(story, anna, invite);
  story.tell(
    'Her phone encrypts the seed, splits the key, and sends one share to each guardian.',
    `${String(receipts)} of 5 guardians returned a signed receipt. None of them can read the seed.`,
  );
  story.chapter('Anna loses her phone, and two guardians go offline');
  await anna.losePhone();
  await Promise.all(SWITCHED_OFF.map((index) => federation.at(index).stop()));
  const away = SWITCHED_OFF.map((index) => federation.at(index).plan.name).join(' and ');
  story.tell('The phone’s state and the seed file are deleted.', `The nodes of ${away} are stopped.`);
  return invite;
}

/**
 * Anna recovers on a new device.
 *
 * @param federation - two of its nodes are down
 * @param invite - already used, but still valid for finding the federation
 * @throws Error when a check fails
 */
export async function claimAndRecover(
  story: Story,
  federation: DevFederation,
  anna: DemoPerson,
  invite: string,
): Promise<void> {
  story.chapter('On a new laptop, Anna opens a claim');
  const state = ['--state', anna.laptop];
  const opened = await story.time('open the claim (one Argon2id hash)', () =>
    mustSucceed('claim', 'open', invite, '--identity-file', anna.identityFile, '--contact', 'call Anna', ...state),
  );
  const words = (opened.words as string[]).join(' ');
  story.tell(
    'She enters her name and date of birth. The laptop shows six verification words that identify this claim:',
    `“${words}”`,
  );

  story.chapter('Three guardians verify her identity');
  await story.time('approve on three guardians', async () => {
    for (const index of APPROVERS) await approve(story, federation, anna, index, words);
  });
  await recover(story, federation, anna, String(opened.claimId));
}

async function approve(
  story: Story,
  federation: DevFederation,
  anna: DemoPerson,
  index: number,
  words: string,
): Promise<void> {
  const { plan } = federation.at(index);
  const dir = ['--dir', plan.folder];
  const { case: shown } = (await mustSucceed('case', 'show', words, ...dir)) as { case: { words: string[] } };
  if (shown.words.join(' ') !== words) throw new Error(`${plan.name} shows different verification words`);
  const met = ['--method', 'in-person', '--document', 'passport', '--identity-file', anna.identityFile];
  await mustSucceed('case', 'approve', words, ...met, ...dir);
  story.tell(
    `${plan.name} compares the verification words, enters the details from her passport, and approves the claim.`,
  );
}

async function recover(story: Story, federation: DevFederation, anna: DemoPerson, claimId: string): Promise<void> {
  const state = ['--state', anna.laptop];
  const guess = (file: string): Promise<CommandResult> =>
    wardkeep(['claim', 'recover', '--memorable-file', file, '--out', anna.recoveredFile, ...state]);

  story.chapter('The recovery delay gives the owner time to veto a false claim');
  const early = await guess(anna.memorableFile);
  if (early.code !== EXIT.notApproved) throw new Error(`recovery before the delay ended with ${say(early)}`);
  story.tell(
    `The delay is seven days by default and ${String(federation.delaySeconds)} seconds here. An attempt before it ends is refused.`,
  );
  await story.time('wait for the recovery delay', () => untilDelayIsOver(state));

  story.chapter('Anna enters the wrong passphrase');
  const wrong = await story.time('make a wrong guess (one Argon2id hash)', () => guess(anna.wrongFile));
  if (wrong.code !== EXIT.wrongMemorable || wrong.json.guessesLeft !== GUESSES - 1) {
    throw new Error(`a wrong guess was not counted: ${say(wrong)}`);
  }
  await expectSpent(federation, claimId, 1);
  story.tell(
    `Each guess needs three guardians, and each of them counts it: ${String(GUESSES - 1)} guesses are left.`,
    'Offline guessing is not possible, so the guess limit protects even a short passphrase.',
  );

  story.chapter('Anna enters the correct passphrase');
  const right = await story.time('recover the seed (one Argon2id hash)', () => guess(anna.memorableFile));
  if (right.code !== EXIT.done) throw new Error(`recovery failed: ${say(right)}`);
  const recovered = await readFile(anna.recoveredFile);
  if (!recovered.equals(Buffer.from(anna.seed))) throw new Error('the recovered seed differs from the original');
  story.tell(
    `“${recovered.toString('utf8')}”`,
    'The recovered seed matches the original, with two of the five guardians offline.',
  );
}

/**
 * Restarts the two stopped nodes and renews the backup's keys, which invalidates those on the lost phone.
 *
 * @param federation - two of its nodes are down
 * @param anna - the owner, on her laptop
 * @throws Error unless every guardian holds its new share
 */
export async function restartAndRenew(story: Story, federation: DevFederation, anna: DemoPerson): Promise<void> {
  story.chapter('The two offline guardians return');
  const away = SWITCHED_OFF.map((index) => federation.at(index));
  await story.time('restart two nodes', async () => {
    await Promise.all(away.map((node) => node.start()));
    await federation.untilReady(away);
  });
  const state = ['--state', anna.laptop];
  const renewed = await story.time('renew the keys on all five guardians', () =>
    mustSucceed('renew', '--resume', ...state),
  );
  const { backups } = (await mustSucceed('check-up', ...state)) as { backups: { healthy: number }[] };
  const healthy = backups[0]?.healthy;
  if (healthy !== federation.nodes.length) throw new Error(`only ${String(healthy)} guardians hold their share`);
  story.tell(
    `They catch up with their peers. The laptop now holds the owner key, and enrols version ${String(renewed.backupVersion)}`,
    'with new keys and shares. The lost phone’s keys and the shares released for this recovery do not open it.',
    `${String(healthy)} of 5 guardians prove that they hold their new share.`,
  );
}

/** Checks that each approving guardian has counted the guesses. */
async function expectSpent(federation: DevFederation, claimId: string, spent: number): Promise<void> {
  for (const index of APPROVERS) {
    const { console, plan } = federation.at(index);
    const { backups } = await console.send('case', { params: { claimId } });
    const counted = backups[0]?.guesses.spent;
    if (counted !== spent) throw new Error(`${plan.name} counted ${String(counted)} guesses`);
  }
}

async function untilDelayIsOver(state: readonly string[]): Promise<void> {
  for (let tries = 0; tries < 100; tries += 1) {
    const { json } = await wardkeep(['claim', 'status', ...state]);
    if (json.releasable === true) return;
    await sleep(300);
  }
  throw new Error('the delay did not end');
}

function say({ code, json }: CommandResult): string {
  return `${String(code)} ${JSON.stringify(json)}`;
}
