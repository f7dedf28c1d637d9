/** The remainder operator for noble's field arithmetic, where Hermes spends most of its time on long division. */
const P = (1n << 255n) - 19n;
const LOW_BITS = (1n << 255n) - 1n;

/** Equals `value % modulus`. For Curve25519 it uses 2²⁵⁵ ≡ 19 instead of dividing. */
export function foldedRemainder(value: bigint, modulus: bigint): bigint {
  if (modulus !== P) return value % modulus;
  if (value < 0n) return -foldedRemainder(-value, modulus);
  let rest = value;
  while (rest > LOW_BITS) rest = (rest & LOW_BITS) + 19n * (rest >> 255n);
  return rest < P ? rest : rest - P;
}

/** Other engines divide faster than they fold. */
export const isDivisionSlow = 'HermesInternal' in globalThis;
