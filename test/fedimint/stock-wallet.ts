import type { Json } from '../e2e/support/wardkeep.js';
import { runProgram } from './programs.js';

/** The kind of a federation's mint: today's default, or that of the earlier modules. */
export const MINTS = ['mintv2', 'mint'] as const;
export type Mint = (typeof MINTS)[number];

export const sendCommand = (mint: Mint, msats: number): string[] => [
  'module',
  mint,
  ...(mint === 'mint' ? ['spend', '--allow-overpay'] : ['send']),
  String(msats),
];
/** The e-cash in the output of {@link sendCommand}. */
export const ecashIn = (output: Json): string => output.notes ?? output;

/** A wallet of Fedimint's own command line. Amounts are in millisatoshis. */
export class StockWallet {
  constructor(
    private readonly mint: Mint,
    readonly env: { FM_CLIENT_DIR: string; FM_FEDERATION_SECRET_HEX?: string },
  ) {}

  async run(...args: string[]): Promise<Json> {
    return JSON.parse(await runProgram(['fedimint-cli', ...args], this.env));
  }

  /** After `send` on the earlier mint this would wait a week, for the refund. */
  async settledBalance(): Promise<number> {
    await this.run('dev', 'wait-complete');
    return (await this.run('info')).total_amount_msat;
  }

  /** @returns e-cash of at least this amount */
  async send(msats: number): Promise<string> {
    return ecashIn(await this.run(...sendCommand(this.mint, msats)));
  }

  /** @returns the settled balance afterwards */
  async receive(ecash: string): Promise<number> {
    const state = await this.run('module', this.mint, this.mint === 'mint' ? 'reissue' : 'receive', ecash);
    if (state === 'Rejected') throw new Error('the federation rejected the e-cash');
    return this.settledBalance();
  }
}
