/** Four real Fedimint guardians with money in their mint. */
import { createHash } from 'node:crypto';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { FEDIMINT_CACHE } from '#scripts/fedimint.mjs';
import { until } from '@wardkeep/cli/dist/trial/dev-federation.js';
import { Chain } from './chain.js';
import { runProgram, startProgram } from './programs.js';
import { MINTS, StockWallet, type Mint } from './stock-wallet.js';

export const PEERS = [0, 1, 2, 3];
export const GUARDIAN_PASSWORD = 'a test password';
const DEPOSIT_SATS = 10_000_000;
/**
 * The ports are fixed, because they are part of a federation's identity. They lie below those of `findFreePort`, which
 * Wardkeep's guardians use in the same network namespace.
 */
const PORTS = { P2P: 11_000, API: 11_010, UI: 11_020, METRICS: 11_030, ESPLORA: 11_040 };
const EARLIER_MODULES = { MINT: 'true', WALLET: 'true', MINTV2: 'false', WALLETV2: 'false' };

export class RealFederation {
  /** Holds the deposit, and pays the other wallets. */
  readonly bank: StockWallet;
  readonly #chain = new Chain();
  readonly #guardians = new Map<number, ReturnType<typeof startProgram>>();

  private constructor(
    readonly mint: Mint,
    private readonly folder: string,
  ) {
    this.bank = new StockWallet(mint, { FM_CLIENT_DIR: join(folder, 'bank') });
  }

  /** Starts a copy of a funded federation below `parent`. The first call founds the original, which takes minutes. */
  static async start(mint: Mint, parent: string): Promise<RealFederation> {
    const recipe = [await runProgram(['fedimintd', '--version']), PORTS, EARLIER_MODULES, DEPOSIT_SATS];
    const digest = createHash('sha256').update(JSON.stringify(recipe)).digest('hex').slice(0, 8);
    const original = join(FEDIMINT_CACHE, `funded-${mint}-${digest}`);
    if (!existsSync(original)) {
      const folder = `${original}.partial`;
      rmSync(folder, { recursive: true, force: true });
      const founded = new RealFederation(mint, folder);
      await founded.#foundAndFund().finally(() => founded.stop());
      renameSync(folder, original);
    }
    const federation = new RealFederation(mint, mkdtempSync(join(parent, `${mint}-`)));
    cpSync(original, federation.folder, { recursive: true });
    federation.#chain.mine(JSON.parse(readFileSync(join(original, 'chain.json'), 'utf8')));
    await federation.#chain.listen(federation.#port('ESPLORA'));
    await federation.startGuardians(PEERS).catch(async (error: unknown) => {
      await federation.stop();
      throw error;
    });
    return federation;
  }

  /** The file in which a guardian's `fedimintd` has written an invite that names only itself. */
  inviteFile(peer: number): string {
    return join(this.folder, `guardian-${peer}`, 'invite-code');
  }

  invite(peer: number): string {
    return readFileSync(this.inviteFile(peer), 'utf8').trim();
  }

  apiUrl(peer: number): string {
    return `ws://127.0.0.1:${this.#port('API') + peer}`;
  }

  /** A wallet with new words, or with the given derived secret. */
  async newWallet(secret?: string): Promise<StockWallet> {
    const FM_CLIENT_DIR = mkdtempSync(join(this.folder, 'wallet-'));
    const wallet = new StockWallet(this.mint, { FM_CLIENT_DIR, ...(secret && { FM_FEDERATION_SECRET_HEX: secret }) });
    await wallet.run(...(secret === undefined ? ['join'] : ['restore', '--invite-code']), this.invite(3));
    return wallet;
  }

  /** Has a threshold of guardians submit the meta, and waits for their consensus. */
  async setMeta(meta: Record<string, string>): Promise<void> {
    const env = { ...this.bank.env, FM_PASSWORD_API: GUARDIAN_PASSWORD };
    for (const peer of PEERS.slice(1))
      await runProgram(['fedimint-cli', '--our-id', `${peer}`, 'module', 'meta', 'submit', JSON.stringify(meta)], env);
    await until('consensus on the meta', async () => {
      const agreed = await this.bank.run('module', 'meta', 'get');
      return Object.entries(meta).every(([key, value]) => agreed?.value[key] === value) || null;
    });
  }

  async startGuardians(peers: readonly number[], env: NodeJS.ProcessEnv = {}): Promise<void> {
    await Promise.all(peers.map((peer) => this.#startGuardian(peer, env)));
  }

  async stopGuardians(peers: readonly number[]): Promise<void> {
    for (const peer of peers) this.#guardians.get(peer)?.child.kill('SIGKILL');
    for (const peer of peers) await this.#guardians.get(peer)?.ended;
  }

  async stop(): Promise<void> {
    await this.stopGuardians(PEERS);
    this.#chain.close();
  }

  #port(name: keyof typeof PORTS): number {
    return PORTS[name] + 100 * MINTS.indexOf(this.mint);
  }

  async #startGuardian(peer: number, env: NodeJS.ProcessEnv): Promise<void> {
    const FM_DATA_DIR = join(this.folder, `guardian-${peer}`);
    mkdirSync(FM_DATA_DIR, { recursive: true });
    const address = (name: keyof typeof PORTS) => `127.0.0.1:${this.#port(name) + peer}`;
    const modules = Object.entries(this.mint === 'mint' ? EARLIER_MODULES : {});
    const guardian = startProgram(['fedimintd'], {
      ...Object.fromEntries(
        (['P2P', 'API', 'UI', 'METRICS'] as const).map((name) => [`FM_BIND_${name}`, address(name)]),
      ),
      ...Object.fromEntries(modules.map(([name, isOn]) => [`FM_ENABLE_MODULE_${name}`, isOn])),
      FM_DATA_DIR,
      FM_P2P_URL: `fedimint://${address('P2P')}`,
      FM_API_URL: this.apiUrl(peer),
      FM_BITCOIN_NETWORK: 'regtest',
      FM_ESPLORA_URL: `http://127.0.0.1:${this.#port('ESPLORA')}`,
      FM_PORT_ESPLORA: `${this.#port('ESPLORA')}`,
      FM_PASSWORD_API: GUARDIAN_PASSWORD,
      FM_PASSWORD_UI: GUARDIAN_PASSWORD,
      ...env,
    });
    this.#guardians.set(peer, guardian);
    await until(`Fedimint guardian ${peer} to listen`, async () => {
      if (guardian.child.exitCode !== null) throw new Error(`fedimintd ended: ${guardian.said.stderr}`);
      return (await runProgram(['ss', '--listening', '--tcp', '--numeric'])).includes(address('API')) || null;
    });
  }

  async #foundAndFund(): Promise<void> {
    this.#chain.mine();
    await this.#chain.listen(this.#port('ESPLORA'));
    // In this mode guardians poll the chain at once instead of every minute.
    await this.startGuardians(PEERS, { FM_IN_DEVIMINT: '1' });
    await this.#found();
    await this.bank.run('join', this.invite(0));
    await this.#deposit();
    if ((await this.bank.settledBalance()) === 0) throw new Error('the deposit did not arrive');
    writeFileSync(join(this.folder, 'chain.json'), JSON.stringify(this.#chain.outputs));
  }

  async #found(): Promise<void> {
    const env = { FM_PASSWORD_API: GUARDIAN_PASSWORD };
    const setUp = async (peer: number, ...args: string[]): Promise<string> =>
      JSON.parse(await runProgram(['fedimint-cli', 'admin', 'setup', this.apiUrl(peer), ...args], env));
    const leader = ['--federation-name', 'Harbour', '--federation-size', `${PEERS.length}`];
    const codes = await Promise.all(
      PEERS.map((peer) => setUp(peer, 'set-local-params', `guardian-${peer}`, ...(peer === 0 ? leader : []))),
    );
    for (const peer of PEERS) for (const code of codes.toSpliced(peer, 1)) await setUp(peer, 'add-peer', code);
    await Promise.all(PEERS.map((peer) => setUp(peer, 'start-dkg')));
    const hasInvites = async () => PEERS.every((peer) => existsSync(this.inviteFile(peer))) || null;
    await until('the key generation', hasInvites, 10);
  }

  async #deposit(): Promise<void> {
    const { bank } = this;
    // Guardians ignore the blocks before the first one that they agree on.
    const blockCount =
      this.mint === 'mint' ? ['wallet', 'get-consensus-block-count'] : ['walletv2', 'info', 'block-count'];
    await until('consensus on the chain', async () => (await bank.run('module', ...blockCount)) > 0 || null, 10);
    if (this.mint === 'mintv2') {
      this.#chain.deposit(await bank.run('module', 'walletv2', 'receive'), DEPOSIT_SATS);
      await bank.run('module', 'walletv2', 'await-receive', '0');
    } else {
      const { address } = await bank.run('module', 'wallet', 'new-deposit-address');
      this.#chain.deposit(address, DEPOSIT_SATS);
      await bank.run('module', 'wallet', 'await-deposit', '--tweak-idx', '0');
    }
  }
}
