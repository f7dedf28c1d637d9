/** The secrets that Fedimint's wallet apps derive from seed words (docs/protocol/fedimint-wallet.md). */
import { createHmac, pbkdf2Sync } from 'node:crypto';

/** A wallet number on Fedimint's standard path, or the web SDK's path, which applies the standard one twice. */
export type WalletPath = number | 'web';

/** The steps that a wallet's key lies below its federation's. Fedimint encodes this before the key. */
const LEVEL = '02';

const hmac = (key: Buffer | string, message: Buffer): Buffer => createHmac('sha512', key).update(message).digest();

/** One block of HKDF-Expand, with the first eight bytes of the tag and the number as its info. */
function expand(key: Buffer, tag: Buffer, number: number): Buffer {
  const info = Buffer.alloc(16, tag);
  info.writeBigUInt64BE(BigInt(number), 8);
  return hmac(key, Buffer.concat([info, Buffer.of(1)]));
}

const child = (key: Buffer, number: number): Buffer => expand(key, Buffer.from('childkey'), number);

function standardPath(key: Buffer, federationId: string, walletNumber: number): Buffer {
  const federationKey = expand(child(key, 0), Buffer.from(federationId, 'hex'), 0);
  return child(child(federationKey, walletNumber), 0);
}

/**
 * @param mnemonic - English words in lower case, separated by single spaces
 * @param federationId - in hex
 * @returns the value of `FM_FEDERATION_SECRET_HEX`, which can spend the wallet's money
 */
export function deriveFederationSecret(mnemonic: string, federationId: string, path: WalletPath): string {
  const root = hmac('Fedimint Client Salt', pbkdf2Sync(mnemonic, 'mnemonic', 2048, 64, 'sha512'));
  const walletNumbers = path === 'web' ? [0, 0] : [path];
  return LEVEL + walletNumbers.reduce((key, number) => standardPath(key, federationId, number), root).toString('hex');
}
