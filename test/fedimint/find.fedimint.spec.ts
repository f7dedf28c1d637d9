// @tier full
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { copyFileSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { deriveFederationSecret } from '@wardkeep/cli/dist/fedimint/derivation.js';
import { encodeFedimintWallet, mergeFedimintInvites } from '@wardkeep/protocol/internal';
import { until } from '@wardkeep/cli/dist/trial/dev-federation.js';
import { codeBlocksOf } from '../e2e/packaging/documented-commands.js';
import { WARDKEEP } from '../e2e/support/wardkeep.js';
import { exampleWallet } from './example-wallet.js';
import { runProgram, startProgram, TIMEOUT_MS } from './programs.js';
import { GUARDIAN_PASSWORD, PEERS, RealFederation } from './real-federation.js';
import { ecashIn, MINTS } from './stock-wallet.js';

const mnemonic = 'legal winner thank year wave sausage worth useful legal winner thank yellow';
const documented = (page: string, command: string): string =>
  codeBlocksOf(`docs/guides/${page}.md`).find((block) => block.includes(command))!;
const FIND = `${documented('heir-questions', 'wardkeep fedimint find')} --last-number 1`;
const MERGE = documented('fedimint', 'merge-invites');

// Each test continues with the federation and the wallets of the one before.
describe.each(MINTS)('with real guardians on %s', (mint) => {
  const folder = mkdtempSync(join(tmpdir(), 'find-'));
  const inShell = (script: string) => {
    const alias = `wardkeep() { WARDKEEP_STATE=state exec node '${WARDKEEP}' "$@"; }`;
    return ['bash', '-ec', `cd '${folder}'; ${alias}; ${script}`];
  };
  const find = async (options = '') =>
    JSON.parse((await startProgram(inShell(`${FIND} --json ${options}`)).ended).stdout).federations[0];
  async function saveWithMergedInvite() {
    for (const peer of PEERS) copyFileSync(federation.inviteFile(peer), join(folder, `invite-code-${peer}`));
    const wallet = {
      mnemonic,
      invites: [await runProgram(inShell(MERGE))],
      app: 'Example E-cash Wallet',
      walletNumber: 0,
    };
    writeFileSync(join(folder, 'wallet.txt'), encodeFedimintWallet(wallet));
  }
  let federation: RealFederation;
  const federationId = () => mergeFedimintInvites([federation.invite(0)])[0]!.federationId;
  const funded: { path: number | 'web'; msats: number }[] = [];

  beforeAll(async () => {
    federation = await RealFederation.start(mint, folder);
    await saveWithMergedInvite();
  }, TIMEOUT_MS);
  afterAll(() => federation.stop());

  it("agrees on the meta after three guardians have run the guide's commands", async () => {
    const env = { ...federation.bank.env, FM_PASSWORD_API: GUARDIAN_PASSWORD };
    for (const peer of [0, 1, 2])
      await runProgram(inShell(documented('fedimint', 'meta submit').replace('--our-id 0', `--our-id ${peer}`)), env);
    const { value } = await until('consensus', () => federation.bank.run('module', 'meta', 'get'));
    expect(value['wardkeep:invite']).toBe('wk1…');
  });

  it(
    'finds nothing for unused words',
    async () => {
      expect(await find()).toMatchObject({ msats: 0, wallets: [], unreadModules: [], failure: null });
    },
    TIMEOUT_MS,
  );

  it(
    'finds the exact balance on each path, after a kill and without the first guardian',
    async () => {
      for (const path of [0, 'web', 1] as const) {
        const wallet = await federation.newWallet(deriveFederationSecret(mnemonic, federationId(), path));
        funded.push({ path, msats: await wallet.receive(await federation.bank.send(1_000_000 * (funded.length + 1))) });
      }
      expect(Math.min(...funded.map(({ msats }) => msats))).toBeGreaterThan(900_000);
      await federation.stopGuardians([0]);
      const killed = startProgram(inShell(FIND));
      await until('the second path', async () => killed.said.stderr.includes('2 of 3') || null, 10);
      killed.child.kill('SIGKILL');
      await killed.ended;
      expect((await find()).wallets).toMatchObject(funded);
    },
    TIMEOUT_MS,
  );

  it(
    'sees what another heir has spent, and pays out a part and then the rest with the printed commands',
    async () => {
      const [other, own] = [join(folder, 'other-heir'), await federation.newWallet()];
      expect((await exampleWallet(other, ['import', join(folder, 'wallet.txt')])).msats()).toBe(funded[0]!.msats);
      await expect(exampleWallet(other, ['restore'])).rejects.toThrow('already has a wallet');
      const sent = await exampleWallet(other, ['send', '400']);
      const before = await own.receive(sent.field('E-cash'));
      const printedCommand = async () => /wardkeep fedimint run .*/.exec(await runProgram(inShell(FIND)))![0];
      const payOut = async (command: string) => own.receive(ecashIn(JSON.parse(await runProgram(inShell(command)))));
      const command = await printedCommand();
      const subcommand = mint === 'mint' ? 'spend --allow-overpay' : 'send';
      expect(command.split(' -- ')[1]).toBe(`module ${mint} ${subcommand} --include-invite ${sent.msats()}`);
      await payOut(command.replace(/\d+$/, '200000'));
      expect((await payOut(await printedCommand())) - before).toBeGreaterThan(0.95 * sent.msats());
      const emptied = mint === 'mint' ? [{ path: 0, msats: 0, hasOpenPayment: true }] : [];
      expect((await find()).wallets).toMatchObject([...emptied, ...funded.slice(1)]);
    },
    TIMEOUT_MS,
  );

  it('leaves the balance unknown while two of four guardians are away', async () => {
    await federation.stopGuardians([1]);
    expect(await find('--timeout 10 --state away')).toMatchObject({ msats: null, failure: expect.any(String) });
  });

  it(
    "keeps a federation's API secret in the merged invite",
    async () => {
      await federation.stopGuardians(PEERS);
      await federation.startGuardians(PEERS, { FM_FORCE_API_SECRETS: 'sesame' });
      expect((await find('--timeout 10 --state private')).msats).toBeNull();
      // The files date from the founding, so Fedimint's own encoder adds the secret to one of them.
      const where = ['--url', federation.apiUrl(2), '--peer', '2', '--federation_id', federationId()];
      const encoded = await federation.bank.run('dev', 'encode', 'invite-code', ...where, 'sesame');
      writeFileSync(federation.inviteFile(2), encoded.invite_code);
      await saveWithMergedInvite();
      expect((await find('--state private')).wallets).toMatchObject(funded.slice(1));
    },
    TIMEOUT_MS,
  );
});
