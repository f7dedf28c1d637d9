import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { mustSucceed, WARDKEEP } from '../e2e/support/wardkeep.js';
import { exampleWallet } from '../fedimint/example-wallet.js';
import { runProgram } from '../fedimint/programs.js';
import { RealFederation } from '../fedimint/real-federation.js';
import { ecashIn, sendCommand, type Mint, type StockWallet } from '../fedimint/stock-wallet.js';
import { claimAsHeir, decideOn } from './demo-claims.js';
import { makeFamily, MEMORABLE, PEOPLE, type DemoFamily } from './demo-family.js';
import { foundThreeNodeFederation } from './demo-steps.js';
import { until, type DevFederation } from './dev-federation.js';
import type { Scratch } from './scratch-folder.js';
import type { Story } from './story.js';

const ANNA = Object.values(PEOPLE.anna);
const PRICE_SATS = 5000;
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
 * Real e-cash: Anna and then her heir get her money back, although the Fedimint guardian of her invite is gone.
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
    const owner = await story.time('restore as the owner, and pay', () => restore(scene, lost));
    const heir = await story.time('inherit, find the money and pay', () => inherit(scene, backup, owner.left));
    return { lost, owner, heir };
  } finally {
    await Promise.all([fedimint.stop(), guardians.stop()]);
  }
}

async function useAndLose(scene: Scene) {
  const { story, fedimint, family } = scene;
  const phone = family.device('anna');
  story.chapter('Anna receives e-cash in the example wallet, and backs the wallet up');
  await exampleWallet(phone, ['create'], fedimint.invite(0));
  await exampleWallet(phone, ['receive'], await fedimint.bank.send(50_000_000));
  const heir = [family.phrase, ...Object.values(PEOPLE.lars)];
  const done = await exampleWallet(phone, ['protect'], ...ANNA, MEMORABLE, MEMORABLE, ...heir);
  story.tell(`She has ${sats(done.msats())} after fees, and names Lars as her heir.`);

  story.chapter('She goes on using it. Then her phone burns, and the Fedimint guardian who invited her shuts down');
  await payShop(scene, (await exampleWallet(phone, ['send', `${PRICE_SATS}`])).field('E-cash'));
  const lost = (await exampleWallet(phone, ['receive'], await fedimint.bank.send(20_000_000))).msats();
  await rm(phone, { recursive: true });
  await fedimint.stopGuardians([0]);
  story.tell(`After another payment to her, the phone held ${sats(lost)}. The backup is older than both payments.`);
  return { backup: done.field('Backup').split(' ')[0] ?? '', lost };
}

async function restore(scene: Scene, lost: number) {
  const { story, guardians, invite, family } = scene;
  const phone = family.at('new-phone');
  story.chapter('Two Wardkeep guardians verify Anna, and her new phone restores the wallet');
  const step = () => exampleWallet(phone, ['restore'], invite, ...ANNA, MEMORABLE);
  const words = (await step()).field('Words');
  const met = ['--method', 'in-person', '--document', 'passport', '--identity-file', family.papers('anna')];
  for (const { plan } of guardians.nodes.slice(0, 2))
    await mustSucceed('case', 'approve', words, ...met, '--dir', plan.folder);
  // As in an app, each step only reports the claim until the delay is over.
  const done = await until('the delay to end', () =>
    step().then((each) => (each.output.includes(words) ? null : each)),
  );
  const found = requireAll(story, done.msats(), lost);
  const sent = await exampleWallet(phone, ['send', `${PRICE_SATS}`]);
  const paid = await payShop(scene, sent.field('E-cash'));
  await rm(phone, { recursive: true });
  return { found, paid, left: sent.msats() };
}

async function inherit(scene: Scene, backup: string, left: number) {
  const { story, fedimint, guardians, invite, family } = scene;
  story.chapter('Years later Anna dies, and her wallet app no longer exists');
  const claim = await claimAsHeir(invite, family, { heir: 'lars' });
  await decideOn(guardians, family, claim, { heir: 'lars', backup, seen: ['death', 'identity'] });
  const [file, state] = [family.at('inherited.txt'), ['--state', family.device('lars')]];
  await mustSucceed('claim', 'status', '--wait', ...state);
  await mustSucceed('claim', 'recover', '--out', file, '--memorable-file', family.at('phrase'), ...state);
  story.tell('Guardians release the wallet file to Lars. He runs: wardkeep fedimint find inherited.txt');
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
