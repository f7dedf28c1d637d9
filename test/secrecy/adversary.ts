// The closure of a trace's material under every recorded step and under linear algebra. It knows no message format and no attack.
import { Equations, mod, toNumber, toScalar, unknown } from './linear.js';
import { type Step, type Trace, type Value, valueOf } from './trace.js';

/** Shorter values count as public. */
const MIN_BYTES = 16;

/** The possible decodings of a run of characters: base64, base64url or hex, at any alignment. */
function* decodings(run: string): Generator<Value> {
  for (const skip of [0, 1, 2, 3]) yield Buffer.from(run.slice(skip), 'base64').toString('latin1');
  for (const hex of run.match(/[\da-f]{32,}/gi) ?? [])
    for (const skip of [0, 1]) yield Buffer.from(hex.slice(skip), 'hex').toString('latin1');
}

interface Found {
  readonly values: readonly Value[];
  readonly texts: readonly string[];
}

const union = (all: readonly Found[]): Found => ({
  values: [...new Set(all.flatMap(({ values }) => values))],
  texts: [...new Set(all.flatMap(({ texts }) => texts))],
});

function cached(cache: Map<string, Found>, key: string, find: () => Found): Found {
  return cache.get(key) ?? cache.set(key, find()).get(key)!;
}

const prefixAt = (data: Value, at: number): number =>
  (data.charCodeAt(at) << 16) | (data.charCodeAt(at + 1) << 8) | data.charCodeAt(at + 2);

export interface Powers {
  readonly rootKeys?: readonly Value[];
  /** Ciphertexts with such a label open without a key, as if they were plaintext or sealed with X25519. */
  readonly unprotected?: RegExp;
}

export class Adversary {
  readonly #byPrefix = new Map<number, Value[]>();
  readonly #scanned = new Map<Value, Found>();
  readonly #decoded = new Map<string, Found>();

  /** @param confidential - matches the texts to look for; global */
  constructor(
    private readonly trace: Trace,
    private readonly confidential: RegExp,
  ) {
    const { secrets, scalars, logarithms, lookupIds, steps } = trace;
    const ciphertexts = steps.flatMap(({ ciphertext }) => ciphertext ?? []);
    for (const value of new Set([...secrets, ...scalars.keys(), ...logarithms.keys(), ...lookupIds, ...ciphertexts]))
      if (value.length >= MIN_BYTES)
        this.#byPrefix.set(prefixAt(value, 0), [...(this.#byPrefix.get(prefixAt(value, 0)) ?? []), value]);
  }

  /** @returns each confidential text that it reads and the label of each ciphertext that it opens, with the way there */
  run({ rootKeys = [], unprotected }: Powers = {}) {
    const { material, scalars, logarithms, randomScalars, lookupIds, secrets, steps } = this.trace;
    const known = new Map<Value, string>();
    const read: Record<string, string> = {};
    const opened: Record<string, string> = {};
    const equations = new Equations();

    const learn = (data: Value, way: string): void => {
      const { values, texts } = this.#scan(data);
      for (const text of texts) read[text] ??= way;
      for (const value of values) {
        if (known.has(value)) continue;
        known.set(value, way);
        if (lookupIds.has(value)) read['lookup id'] ??= way;
        const [form, log] = [scalars.get(value), logarithms.get(value)];
        if (form) equations.add(form, toNumber(Buffer.from(value, 'latin1')));
        if (log) equations.add(log, mod([...log].reduce((sum, [at, factor]) => sum + factor * randomScalars[at]!, 0n)));
      }
    };

    const secretsIn = (input: Value): Value[] => this.#scan(input).values.filter((each) => secrets.has(each));
    const take = ({ name, inputs, threshold = inputs.length, ciphertext, output }: Step): boolean => {
      if (ciphertext !== undefined && !known.has(ciphertext)) return false;
      const had = inputs.map(secretsIn).filter((needed) => needed.every((each) => known.has(each)));
      if (had.length < threshold && (ciphertext === undefined || unprotected?.test(name) !== true)) return false;
      const way = `${name} ← ${known.get(had.flat().at(-1) ?? ciphertext ?? '') ?? 'public values'}`;
      if (ciphertext !== undefined) opened[name] ??= way;
      learn(output, way);
      return true;
    };

    for (const [data, source] of material) learn(data, source);
    for (const key of rootKeys) learn(key, 'root key');
    for (let left = steps, before = -1; known.size > before;) {
      before = known.size;
      left = left.filter((step) => !take(step));
      for (let number = 1; number < randomScalars.length; number++) {
        const solution = equations.solve(unknown(number));
        if (solution !== null) learn(valueOf(toScalar(solution)), 'linear equations');
      }
    }
    return { read, opened, has: (value: Value) => known.has(value) };
  }

  #scan(data: Value): Found {
    return cached(this.#scanned, data, () => this.#search(data));
  }

  /** Looks at every offset, and into every nested encoding. */
  #search(data: Value): Found {
    const values: Value[] = [];
    for (let at = 0; at <= data.length - MIN_BYTES; at++) {
      const candidates = this.#byPrefix.get(prefixAt(data, at));
      if (candidates) for (const value of candidates) if (data.startsWith(value, at)) values.push(value);
    }
    const own = { values, texts: data.match(this.confidential) ?? [] };
    const nested = data
      .match(/[\w+/-]{22,}/g)
      ?.map((run) => cached(this.#decoded, run, () => union(Array.from(decodings(run), (each) => this.#search(each)))));
    return nested === undefined ? own : union([own, ...nested]);
  }
}
