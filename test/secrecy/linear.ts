// Linear algebra modulo the order of ristretto255. Once logarithms are known, every commitment, share and proof is a linear equation.
const ORDER = 2n ** 252n + 27742317777372353535851937790883648493n;

/** Coefficients by the number of a random scalar, from 1. Number 0 is the constant term. */
export type Form = ReadonlyMap<number, bigint>;

export const mod = (value: bigint): bigint => ((value % ORDER) + ORDER) % ORDER;
export const toNumber = (scalar: Uint8Array): bigint => BigInt(`0x${Buffer.from(scalar).reverse().toString('hex')}`);
export const toScalar = (value: bigint): Buffer => Buffer.from(value.toString(16).padStart(64, '0'), 'hex').reverse();

export const constant = (value: bigint): Form => new Map([[0, value]]);
export const unknown = (number: number): Form => new Map([[number, 1n]]);
const leadOf = (form: Form): number => Math.max(0, ...form.keys());
export const findConstant = (form: Form): bigint | null => (leadOf(form) === 0 ? (form.get(0) ?? 0n) : null);

/** a + factor · b */
export function add(a: Form, b: Form, factor = 1n): Form {
  const sum = new Map(a);
  for (const [number, coefficient] of b) {
    const value = mod((sum.get(number) ?? 0n) + factor * coefficient);
    if (value === 0n) sum.delete(number);
    else sum.set(number, value);
  }
  return sum;
}

export const scale = (form: Form, factor: bigint): Form => add(new Map(), form, factor);

function invert(value: bigint): bigint {
  let [a, b, x, y] = [value, ORDER, 1n, 0n];
  while (b !== 0n) [a, b, x, y] = [b, a % b, y, x - (a / b) * y];
  return mod(x);
}

/** A system in row echelon form. */
export class Equations {
  /** Forms that equal zero, by their highest unknown, whose coefficient is 1. */
  readonly #rows = new Map<number, Form>();

  add(form: Form, value: bigint): void {
    const row = this.#reduce(add(form, constant(value), -1n));
    const lead = leadOf(row);
    if (lead > 0) this.#rows.set(lead, scale(row, invert(row.get(lead)!)));
    else if (findConstant(row) !== 0n) throw new Error('the recorded equations contradict each other');
  }

  /** @returns null unless the equations determine it */
  solve(form: Form): bigint | null {
    return findConstant(this.#reduce(form));
  }

  #reduce(form: Form): Form {
    let rest = form;
    for (let lead = leadOf(rest); this.#rows.has(lead); lead = leadOf(rest))
      rest = add(rest, this.#rows.get(lead)!, -rest.get(lead)!);
    return rest;
  }
}
