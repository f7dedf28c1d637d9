import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { mustSucceed, WARDKEEP } from '../e2e/support/wardkeep.js';
import { exampleWallet, killWalletAt } from '../fedimint/example-wallet.js';
import { runProgram } from '../fedimint/programs.js';
import { RealFederation } from '../fedimint/real-federation.js';
import { ecashIn, sendCommand, type Mint, type StockWallet } from '../fedimint/stock-wallet.js';
import { claimAsHeir, decideOn } from './demo-claims.js';
import { makeFamily, PEOPLE, type DemoFamily } from './demo-family.js';
import { foundThreeNodeFederation } from './demo-steps.js';
import { until, type DevFederation } from '@wardkeep/cli/dist/trial/dev-federation.js';
import type { Scratch } from './scratch-folder.js';
import type { Story } from './story.js';

const ANNA = Object.values(PEOPLE.anna);
const PHONE = { typed: '+46 70 174 06 05', stated: '070-174 06 05' };
const PRICE_SATS = 5000;
/** The mint charges for each note that it reissues. */
const MOST_FEES_MSATS = 100_000;
const sats = (msats: number): string => `${(msats / 1000).toLocaleString('en')} sats`;

interface Scene {
  readonly story: Story;
  readonly fedimint: RealFederation;
  readonly guardians: DevFederation;
  readonly invite: string;
  readonly family: DemoFamily;
  readonly shop: StockWallet;
}

/**
 * Real e-cash: Anna and then her executor get her money back without a sentence, although the Fedimint guardian of her invite is gone.
 *
 * @returns the amounts that each of them saw, in millisatoshis
 */
export async function runEcashDemo(story: Story, scratch: Pick<Scratch, 'folder' | 'atEnd'>, mint: Mint = 'mintv2') {
  story.chapter('Four Fedimint guardians run a mint, and name three Wardkeep guardians for its users');
  story.tell('The mint is real, and its bitcoin is made up. The first run funds it, which can take ten minutes.');
  const guardians = await foundThreeNodeFederation(story, scratch, 3);
  const fedimint = await story.time('start the mint', () => RealFederation.start(mint, scratch.folder));
  try {
    const limits = ['--uses', '1000', '--expires-in', '31536000'];
    const { code: invite } = await mustSucceed('invite', 'create', ...limits, '--dir', guardians.first.plan.folder);
    await fedimint.setMeta({ 'wardkeep:invite': invite });
    const family = await makeFamily(join(scratch.folder, 'family'));
    const scene = { story, fedimint, guardians, invite, family, shop: await fedimint.newWallet() };
    const { backup, lost } = await story.time('fund, protect and use the wallet', () => useAndLose(scene));
    const owner = await story.time('restore as the owner, and pay', () => restore(scene, backup, lost));
    const heir = await story.time('inherit, find the money and pay', () => inherit(scene, owner.backup, owner.left));
    return { lost, owner, heir };
  } finally {
    await Promise.all([fedimint.stop(), guardians.stop(), guardians.closeHome()]);
  }
}

const backupIn = (output: string): string => /^Backup: (\S+)/m.exec(output)?.[1] ?? '';

async function useAndLose(scene: Scene) {
  const { story, fedimint, family } = scene;
  const phone = family.device('anna');
  story.chapter('Anna joins the mint in the example wallet, which backs itself up');
  const created = await exampleWallet(phone, ['create'], fedimint.invite(0), ...ANNA, PHONE.typed);
  story.tell(`It asks for her name, her date of birth and her number, ${PHONE.typed}. She has nothing to remember.`);

  story.chapter('She uses it. Then her phone burns, and the Fedimint guardian who invited her shuts down');
  await exampleWallet(phone, ['receive'], await fedimint.bank.send(50_000_000));
  await payShop(scene, (await exampleWallet(phone, ['send', `${PRICE_SATS}`])).field('E-cash'));
  const lost = (await exampleWallet(phone, ['receive'], await fedimint.bank.send(20_000_000))).msats();
  await rm(phone, { recursive: true });
  await fedimint.stopGuardians([0]);
  story.tell(`After another payment to her, the phone held ${sats(lost)}. The backup is older than all her money.`);
  return { backup: backupIn(created.output), lost };
}

/** Two guardians record the number that the claimant has stated. */
async function matchOnNumber({ guardians }: Scene, words: string, ...loss: string[]): Promise<void> {
  for (const { plan } of guardians.nodes.slice(0, 2))
    await mustSucceed('case', 'match-backup', words, '--stated-contact', PHONE.stated, ...loss, '--dir', plan.folder);
}

async function restore(scene: Scene, first: string, lost: number) {
  const { story, fedimint, guardians, invite, family } = scene;
  const phone = family.at('new-phone');
  story.chapter('Two Wardkeep guardians check Anna’s passport, and she tells them her number');
  const words = (await exampleWallet(phone, ['restore'], invite, ...ANNA)).field('Words');
  const met = ['--method', 'in-person', '--document', 'passport', '--identity-file', family.papers('anna')];
  for (const { plan } of guardians.nodes.slice(0, 2))
    await mustSucceed('case', 'approve', words, ...met, '--dir', plan.folder);
  await matchOnNumber(scene, words, '--lost-at', new Date().toISOString());

  story.chapter('Anyone could have enrolled that number, so her new phone moves the money to a new seed');
  const answers = [invite, ...ANNA, fedimint.invite(1), PHONE.typed];
  // As in an app, each run only reports the claim until the delay is over.
  const backup = await until('the delay to end', async () => {
    const output = await killWalletAt('Moving', phone, ['restore'], ...answers);
    return output.includes(words) ? null : backupIn(output);
  });
  story.tell('It backs the new seed up. Then its battery dies while it moves the notes, and she starts it again.');
  const done = await exampleWallet(phone, ['status']);
  if (done.field('Closed') !== first || backup === first) throw new Error(`the sweep did not end: ${done.output}`);
  const found = done.msats();
  if (found > lost || found < lost - MOST_FEES_MSATS) throw new Error(`found ${sats(found)} of ${sats(lost)}`);
  story.tell(`The balance is ${sats(found)}, and the mint took ${sats(lost - found)}. The old backup is closed.`);
  const sent = await exampleWallet(phone, ['send', `${PRICE_SATS}`]);
  const paid = await payShop(scene, sent.field('E-cash'));
  await rm(phone, { recursive: true });
  return { backup, found, paid, left: sent.msats() };
}

async function inherit(scene: Scene, backup: string, left: number) {
  const { story, fedimint, guardians, invite, family } = scene;
  story.chapter('Years later Anna dies without a plan, and her wallet app no longer exists');
  const claim = await claimAsHeir(invite, family, { heir: 'lars' });
  await decideOn(guardians, family, claim, { heir: 'lars', backup, seen: ['death', 'identity', 'appointment'] });
  await matchOnNumber(scene, claim.words);
  // `--wait` waits for time to pass, and not for a match that is still on its way.
  for (const { console, plan } of guardians.nodes)
    await until(`${plan.name} to receive both matches`, async () => {
      const { backups } = await console.send('case', { params: { claimId: claim.claimId } });
      return backups.some(({ backupId, byName }) => backupId === backup && byName?.isMatched === true) || null;
    });
  const [file, state] = [family.at('inherited.txt'), ['--state', family.device('lars')]];
  await mustSucceed('claim', 'status', '--wait', ...state);
  await mustSucceed('claim', 'recover', '--backup', backup, '--out', file, ...state);
  story.tell(
    'Lars shows that he is her executor, and states her number. Guardians release the wallet file to him.',
    'He runs: wardkeep fedimint find inherited.txt',
  );
  const run = async (command: string, ...args: string[]) =>
    JSON.parse(await runProgram([process.execPath, WARDKEEP, 'fedimint', command, file, ...state, ...args]));
  const found = requireAll(story, (await run('find', '--json')).federations[0].msats, left);
  const sent = await run('run', '--', ...sendCommand(fedimint.mint, 1000 * PRICE_SATS));
  return { found, paid: await payShop(scene, ecashIn(sent)) };
}

function requireAll(story: Story, found: number, expected: number): number {
  if (found !== expected || found === 0) throw new Error(`found ${sats(found)} of ${sats(expected)}`);
  story.tell(`The balance is ${sats(found)}, exactly what the wallet held.`);
  return found;
}

async function payShop({ story, shop }: Scene, ecash: string): Promise<number> {
  const before = await shop.settledBalance();
  const paid = (await shop.receive(ecash)) - before;
  story.tell(`The wallet pays a shop, which receives ${sats(paid)} after fees.`);
  return paid;
}
