/**
 * Arithmetic modulo p = 2²⁵⁵ − 19 for public values, in our own implementation (docs/adr/reshare.md). Not constant time.
 *
 * An element is 12 signed limbs of radix 2²², held in doubles. Limbs of products and of `fromBigInt` are at most 2²² in
 * magnitude. `add` and `subtract` do not carry, and a factor may be the sum of up to four such elements. A column then
 * stays below 12 · 2⁴⁸ + 2⁴⁴ \< 2⁵², so every operation on doubles is exact.
 */

type Four = [number, number, number, number];
type Limbs = [...Four, ...Four, ...Four];
export type FieldElement = Readonly<Limbs>;

export const P = 2n ** 255n - 19n;
const LIMBS = 12;
const LIMB_BITS = 22;
const RADIX = 4_194_304;
/** 2²⁶⁴ modulo p. */
const WRAP = 9728;
/** 1.5 · 2⁵². Doubles of this size have no fraction, so adding and subtracting it rounds to the nearest integer. */
const ROUNDER = 6_755_399_441_055_744;

const columns = /* @__PURE__ */ new Float64Array(2 * LIMBS - 1);

/** The −0 makes engines store every element as doubles, so that the functions here see only one kind of array. */
const newLimbs = (): Limbs => [-0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0];

/** @param value - 0 to 2²⁶⁴ − 1 */
export function fromBigInt(value: bigint): FieldElement {
  const limbs = newLimbs();
  for (let at = 0; at < LIMBS; at++) limbs[at] = Number(BigInt.asUintN(LIMB_BITS, value >> BigInt(LIMB_BITS * at)));
  return limbs;
}

/** @returns the canonical value, 0 to p − 1 */
export function toBigInt(a: FieldElement): bigint {
  let value = 0n;
  for (let at = LIMBS - 2; at >= 0; at -= 2)
    value = (value << 44n) + BigInt((a[at + 1] as number) * RADIX + (a[at] as number));
  value %= P;
  return value < 0n ? value + P : value;
}

export function add(a: FieldElement, b: FieldElement): FieldElement {
  const sum = newLimbs();
  for (let at = 0; at < LIMBS; at++) sum[at] = (a[at] as number) + (b[at] as number);
  return sum;
}

export function subtract(a: FieldElement, b: FieldElement): FieldElement {
  const difference = newLimbs();
  for (let at = 0; at < LIMBS; at++) difference[at] = (a[at] as number) - (b[at] as number);
  return difference;
}

export const negate = (a: FieldElement): FieldElement => subtract(newLimbs(), a);

export function multiply(a: FieldElement, b: FieldElement): FieldElement {
  const b0 = b[0],
    b1 = b[1],
    b2 = b[2],
    b3 = b[3],
    b4 = b[4],
    b5 = b[5],
    b6 = b[6],
    b7 = b[7],
    b8 = b[8],
    b9 = b[9],
    b10 = b[10],
    b11 = b[11];
  let t0 = 0,
    t1 = 0,
    t2 = 0,
    t3 = 0,
    t4 = 0,
    t5 = 0,
    t6 = 0,
    t7 = 0,
    t8 = 0,
    t9 = 0,
    t10 = 0;
  // Schoolbook multiplication. The unfinished columns stay in locals, which shift down by one for each limb of a.
  for (let at = 0; at < LIMBS; at++) {
    const limb = a[at] as number;
    columns[at] = t0 + limb * b0;
    t0 = t1 + limb * b1;
    t1 = t2 + limb * b2;
    t2 = t3 + limb * b3;
    t3 = t4 + limb * b4;
    t4 = t5 + limb * b5;
    t5 = t6 + limb * b6;
    t6 = t7 + limb * b7;
    t7 = t8 + limb * b8;
    t8 = t9 + limb * b9;
    t9 = t10 + limb * b10;
    t10 = limb * b11;
  }
  columns[12] = t0;
  columns[13] = t1;
  columns[14] = t2;
  columns[15] = t3;
  columns[16] = t4;
  columns[17] = t5;
  columns[18] = t6;
  columns[19] = t7;
  columns[20] = t8;
  columns[21] = t9;
  columns[22] = t10;
  return reduceColumns();
}

/** Folds the upper columns into the lower ones, and carries. Each is split first, or its multiple would be inexact. */
function reduceColumns(): FieldElement {
  // Locals, because bundlers turn a module's constants into variables, which are then loaded at every use.
  const wrap = WRAP;
  const shift = 1 / RADIX;
  const round = ROUNDER * RADIX;
  const limbs = newLimbs();
  let upperCarry = 0;
  let carry = 0;
  for (let at = 0; at < 12; at++) {
    const upper = at < 11 ? (columns[at + 12] as number) : 0;
    const above = upper + round - round;
    const value = (columns[at] as number) + wrap * (upper - above + upperCarry) + carry;
    const high = value + round - round;
    upperCarry = above * shift;
    carry = high * shift;
    limbs[at] = value - high;
  }
  // The last carry wraps around. It is below 2⁴⁴ then, so at most 2 reaches the third limb.
  carry *= wrap;
  for (let at = 0; at < 2; at++) {
    const value = (limbs[at] as number) + carry;
    const high = value + round - round;
    carry = high * shift;
    limbs[at] = value - high;
  }
  limbs[2] += carry;
  return limbs;
}

/** Squares repeatedly. Square roots do little else, and take half as long with every limb in a local. */
export function square(a: FieldElement, times = 1): FieldElement {
  const wrap = WRAP;
  const shift = 1 / RADIX;
  const round = ROUNDER * RADIX;
  let a0 = a[0],
    a1 = a[1],
    a2 = a[2],
    a3 = a[3],
    a4 = a[4],
    a5 = a[5],
    a6 = a[6],
    a7 = a[7],
    a8 = a[8],
    a9 = a[9],
    a10 = a[10],
    a11 = a[11];
  for (let done = 0; done < times; done++) {
    const c0 = a0 * a0;
    const c1 = 2 * (a0 * a1);
    const c2 = 2 * (a0 * a2) + a1 * a1;
    const c3 = 2 * (a0 * a3 + a1 * a2);
    const c4 = 2 * (a0 * a4 + a1 * a3) + a2 * a2;
    const c5 = 2 * (a0 * a5 + a1 * a4 + a2 * a3);
    const c6 = 2 * (a0 * a6 + a1 * a5 + a2 * a4) + a3 * a3;
    const c7 = 2 * (a0 * a7 + a1 * a6 + a2 * a5 + a3 * a4);
    const c8 = 2 * (a0 * a8 + a1 * a7 + a2 * a6 + a3 * a5) + a4 * a4;
    const c9 = 2 * (a0 * a9 + a1 * a8 + a2 * a7 + a3 * a6 + a4 * a5);
    const c10 = 2 * (a0 * a10 + a1 * a9 + a2 * a8 + a3 * a7 + a4 * a6) + a5 * a5;
    const c11 = 2 * (a0 * a11 + a1 * a10 + a2 * a9 + a3 * a8 + a4 * a7 + a5 * a6);
    const c12 = 2 * (a1 * a11 + a2 * a10 + a3 * a9 + a4 * a8 + a5 * a7) + a6 * a6;
    const c13 = 2 * (a2 * a11 + a3 * a10 + a4 * a9 + a5 * a8 + a6 * a7);
    const c14 = 2 * (a3 * a11 + a4 * a10 + a5 * a9 + a6 * a8) + a7 * a7;
    const c15 = 2 * (a4 * a11 + a5 * a10 + a6 * a9 + a7 * a8);
    const c16 = 2 * (a5 * a11 + a6 * a10 + a7 * a9) + a8 * a8;
    const c17 = 2 * (a6 * a11 + a7 * a10 + a8 * a9);
    const c18 = 2 * (a7 * a11 + a8 * a10) + a9 * a9;
    const c19 = 2 * (a8 * a11 + a9 * a10);
    const c20 = 2 * (a9 * a11) + a10 * a10;
    const c21 = 2 * (a10 * a11);
    const c22 = a11 * a11;
    // Each h is the nearest multiple of the radix, which is carried.
    const h12 = c12 + round - round;
    const h13 = c13 + round - round;
    const h14 = c14 + round - round;
    const h15 = c15 + round - round;
    const h16 = c16 + round - round;
    const h17 = c17 + round - round;
    const h18 = c18 + round - round;
    const h19 = c19 + round - round;
    const h20 = c20 + round - round;
    const h21 = c21 + round - round;
    const h22 = c22 + round - round;
    a0 = c0 + wrap * (c12 - h12);
    const h0 = a0 + round - round;
    a0 -= h0;
    a1 = c1 + wrap * (c13 - h13) + h12 * shift * wrap + h0 * shift;
    const h1 = a1 + round - round;
    a1 -= h1;
    a2 = c2 + wrap * (c14 - h14) + h13 * shift * wrap + h1 * shift;
    const h2 = a2 + round - round;
    a2 -= h2;
    a3 = c3 + wrap * (c15 - h15) + h14 * shift * wrap + h2 * shift;
    const h3 = a3 + round - round;
    a3 -= h3;
    a4 = c4 + wrap * (c16 - h16) + h15 * shift * wrap + h3 * shift;
    const h4 = a4 + round - round;
    a4 -= h4;
    a5 = c5 + wrap * (c17 - h17) + h16 * shift * wrap + h4 * shift;
    const h5 = a5 + round - round;
    a5 -= h5;
    a6 = c6 + wrap * (c18 - h18) + h17 * shift * wrap + h5 * shift;
    const h6 = a6 + round - round;
    a6 -= h6;
    a7 = c7 + wrap * (c19 - h19) + h18 * shift * wrap + h6 * shift;
    const h7 = a7 + round - round;
    a7 -= h7;
    a8 = c8 + wrap * (c20 - h20) + h19 * shift * wrap + h7 * shift;
    const h8 = a8 + round - round;
    a8 -= h8;
    a9 = c9 + wrap * (c21 - h21) + h20 * shift * wrap + h8 * shift;
    const h9 = a9 + round - round;
    a9 -= h9;
    a10 = c10 + wrap * (c22 - h22) + h21 * shift * wrap + h9 * shift;
    const h10 = a10 + round - round;
    a10 -= h10;
    a11 = c11 + h22 * shift * wrap + h10 * shift;
    const h11 = a11 + round - round;
    a11 -= h11;
    a0 += h11 * shift * wrap;
    const last = a0 + round - round;
    a0 -= last;
    a1 += last * shift;
  }
  return [a0, a1, a2, a3, a4, a5, a6, a7, a8, a9, a10, a11];
}

/** Raises to (p − 5) / 8 = 4 · (2²⁵⁰ − 1) + 1, the exponent in square roots. */
export const raiseForRoot = (a: FieldElement): FieldElement => multiply(square(raiseToOnes(a, 250), 2), a);

/** Raises to 2^bits − 1. */
function raiseToOnes(a: FieldElement, bits: number): FieldElement {
  if (bits === 1) return a;
  if (bits % 2 === 1) return multiply(square(raiseToOnes(a, bits - 1)), a);
  const half = raiseToOnes(a, bits / 2);
  return multiply(square(half, bits / 2), half);
}
