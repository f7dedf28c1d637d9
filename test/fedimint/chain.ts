/** The part of Esplora that Fedimint uses, on a made-up regtest chain with one transaction per block and no proof of work. */
import { bech32 } from '@scure/base';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';

/** The only output of a block. */
export interface Output {
  readonly script: string;
  readonly sats: number;
}

const sha256 = (hex: string): string => createHash('sha256').update(hex, 'hex').digest('hex');
const reversed = (hex: string): string => Buffer.from(hex, 'hex').reverse().toString('hex');
const littleEndian = (value: number, bytes: number): string => reversed(value.toString(16).padStart(2 * bytes, '0'));
const withLength = (hex: string): string => littleEndian(hex.length / 2, 1) + hex;

function makeBlock({ script, sats }: Output, height: number, previousHash: string) {
  const spent = littleEndian(height + 1, 32);
  const transaction = `0200000001${spent}0000000000ffffffff01${littleEndian(sats, 8)}${withLength(script)}00000000`;
  const root = sha256(sha256(transaction));
  const header = `00000020${reversed(previousHash)}${root}${littleEndian(1_700_000_000 + height, 4)}ffff7f2000000000`;
  const hash = reversed(sha256(sha256(header)));
  const txid = reversed(root);
  const status = { confirmed: true, block_height: height, block_hash: hash };
  const vin = [{ txid: reversed(spent), vout: 0, scriptsig: '', sequence: 0xffff_ffff, is_coinbase: false }];
  const vout = [{ value: sats, scriptpubkey: script }];
  const size = transaction.length / 2;
  const described = { txid, version: 2, locktime: 0, vin, vout, size, weight: 4 * size, fee: 0, status };
  const routes = {
    '/blocks/tip/height': String(height),
    [`/block-height/${height}`]: hash,
    [`/block/${hash}/raw`]: Buffer.from(`${header}01${transaction}`, 'hex'),
    [`/tx/${txid}/status`]: JSON.stringify(status),
    [`/tx/${txid}/merkleblock-proof`]: `${header}0100000001${root}0101`,
    [`/scripthash/${sha256(script)}/txs`]: JSON.stringify([described]),
  };
  return { hash, routes };
}

export class Chain {
  /** Mining these again gives the same chain. */
  readonly outputs: Output[] = [];
  readonly #routes: Record<string, string | Buffer> = { '/fee-estimates': '{"1":1}' };
  #tip = '00'.repeat(32);
  readonly #server = createServer(({ url = '' }, response) => {
    const body = this.#routes[url] ?? (url.startsWith('/scripthash/') ? '[]' : undefined);
    response.writeHead(body === undefined ? 404 : 200, { 'access-control-allow-origin': '*' }).end(body);
  });

  async listen(port: number): Promise<void> {
    await once(this.#server.listen(port, '127.0.0.1'), 'listening');
  }

  close(): void {
    this.#server.close().closeAllConnections();
  }

  /** By default mines enough empty blocks for guardians to treat the earlier ones as final. */
  mine(outputs: readonly Output[] = Array.from({ length: 15 }, () => ({ script: '51', sats: 0 }))): void {
    for (const output of outputs) {
      const { hash, routes } = makeBlock(output, this.outputs.push(output) - 1, this.#tip);
      Object.assign(this.#routes, routes);
      this.#tip = hash;
    }
  }

  /** @param address - of SegWit version 0 */
  deposit(address: `${string}1${string}`, sats: number): void {
    const program = Buffer.from(bech32.fromWords(bech32.decode(address).words.slice(1)));
    this.mine([{ script: `00${withLength(program.toString('hex'))}`, sats }]);
    this.mine();
  }
}
