/** Tests the host's primitives, and runs them in place of ours (docs/adr/wallets.md). */
import { sha256 } from '@noble/hashes/sha2.js';
import { concatBytes, encodeHex } from '../bytes.js';
import { CryptoError } from '../errors.js';
import { takeHostBytes } from './host.js';
import { KNOWN_ANSWERS, LONGEST_TESTED_BYTES } from './known-answers.js';
import type { HostPrimitives, Primitive, PrimitiveName } from './primitive-types.js';

let supplied = new Map<PrimitiveName, Primitive>();

export const isHosted = (name: PrimitiveName): boolean => supplied.has(name);

/**
 * Prefers the host's primitive to `own`, with two exceptions. The host gets no input longer than its test had. Its
 * rejection is never final, because libraries refuse different edge cases and every client must accept the same ones.
 */
export const hosted = <F extends Primitive>(name: PrimitiveName, own: F): F =>
  ((...inputs) => {
    const primitive = supplied.get(name);
    if (primitive === undefined || inputs.some(({ length }) => length > LONGEST_TESTED_BYTES)) return own(...inputs);
    const output = primitive(...inputs);
    return output === false ? own(...inputs) : output;
  }) as F;

/**
 * Adopts all of the primitives, or none.
 *
 * @throws CryptoError HOST_INVALID
 */
export function setHostPrimitives(primitives: HostPrimitives): void {
  const offered = new Map<PrimitiveName, Primitive>();
  const names = Object.keys(KNOWN_ANSWERS) as PrimitiveName[];
  const unknown = Object.keys(primitives).find((key) => !names.includes(key as PrimitiveName));
  if (unknown !== undefined) throw new CryptoError('HOST_INVALID', `there is no primitive named ${unknown}`);
  for (const name of names) {
    if (primitives[name] === undefined) continue;
    const primitive = guarded(name, primitives[name]);
    // SHA-256 comes first, so the host's has passed before it summarises other outputs.
    if (fingerprintOf(name, primitive, offered.get('sha256') ?? sha256) !== KNOWN_ANSWERS[name].fingerprint)
      throw new CryptoError('HOST_INVALID', `the host's ${name} fails a test vector: correct it or leave it out`);
    offered.set(name, primitive);
  }
  supplied = offered;
}

function fingerprintOf(name: PrimitiveName, primitive: Primitive, hash: Primitive): string {
  const outputs = KNOWN_ANSWERS[name].calls().map((inputs) => primitive(...inputs));
  if (outputs.every((output) => typeof output === 'boolean')) return outputs.map(Number).join('');
  return encodeHex((hash(concatBytes(...(outputs as Uint8Array[]))) as Uint8Array).subarray(0, 16));
}

/** Passes copies, because native modules often read a view's whole buffer or clamp a key in place. */
function guarded(name: PrimitiveName, primitive: Primitive): Primitive {
  const { returns } = KNOWN_ANSWERS[name];
  const call = (inputs: Uint8Array[]): unknown => {
    try {
      return primitive(...inputs);
    } catch (cause) {
      throw new CryptoError('HOST_INVALID', `the host's ${name} must be a function that does not throw`, { cause });
    }
  };
  return (...inputs) => {
    const copies = inputs.map((input) => new Uint8Array(input));
    try {
      const output = call(copies);
      if (returns !== 'boolean') return takeHostBytes(output, returns, name);
      if (typeof output === 'boolean') return output;
      throw new CryptoError('HOST_INVALID', `the host's ${name} must return a boolean`);
    } finally {
      for (const copy of copies) if (copy.length > 0) copy.fill(0);
    }
  };
}
