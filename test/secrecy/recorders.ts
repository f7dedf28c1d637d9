// Wrappers that write the product's cryptography, traffic and storage to a trace. Only `pedersenGenerator` changes a result.
import { basename, dirname } from 'node:path';
import type * as Crypto from '@wardkeep/crypto/internal';
import type * as Http from '../simulation/world/http.js';
import { add, constant, findConstant, type Form, scale, toNumber, toScalar, unknown } from './linear.js';
import { Trace, type Value, valueOf } from './trace.js';

/** The logarithm of the injected H. */
const LOG_H = 3n ** 157n;
const X25519_BYTES = 32;

let trace = new Trace();
export const beginTrace = (): Trace => (trace = new Trace());

/** A wrapper that shows each call and its result to `record`. */
const watch =
  <Args extends unknown[], Result = Uint8Array>(record: (result: Result, ...args: Args) => unknown) =>
  (original: (...args: Args) => Result) =>
  (...args: Args): Result => {
    const result = original(...args);
    record(result, ...args);
    return result;
  };

type One = [Uint8Array];
type Two = [Uint8Array, Uint8Array];
type Three = [Uint8Array, Uint8Array, Uint8Array];

/** The readable start of a context, without its ids. */
const labelOf = (context: Uint8Array): string => /^[\w/-]*/.exec(valueOf(context))![0].replace(/\/[\w-]{22,}.*/, '');

export const systemRng = (rng: Crypto.Rng): Crypto.Rng => ({
  bytes: watch<[number]>((drawn) => trace.secrets.add(valueOf(drawn)))((length) => rng.bytes(length)),
});
export const hkdfSha512 = watch<Three>((key, ikm, _, info) => trace.derive(`HKDF ${labelOf(info)}`, [ikm], key));
export const hmacSha256 = watch<Two>((mac, key, message) => trace.derive('HMAC', [key, message], mac));
export const scalarFromWide = watch<One>((scalar, wide) => trace.derive('reduction', [wide], scalar));
export const deriveFromRoot = watch<One>((_, root) => trace.rootKeys.add(valueOf(root)));
export const parseLookupId = watch<One>((id) => trace.lookupIds.add(valueOf(id)));

/** A ciphertext counts as found by its first bytes, because large ones travel in pieces. */
const startOf = (sealed: Uint8Array): Value => valueOf(sealed.subarray(0, 32));

export const sealAead = watch<Three>((sealed, key, plaintext, aad) =>
  trace.steps.push({
    name: labelOf(aad),
    inputs: [valueOf(key)],
    ciphertext: startOf(sealed),
    output: valueOf(plaintext),
  }),
);

/** The seed of each X-Wing public key, and the ML-KEM randomness of each encapsulation. */
const kemSecrets = new Map<Value, Value>();

export const X_WING_KEM = (kem: typeof Crypto.X_WING_KEM): typeof kem => ({
  ...kem,
  publicKeyOf: watch<One, Crypto.Bytes>((key, seed) => kemSecrets.set(valueOf(key), valueOf(seed)))((seed) =>
    kem.publicKeyOf(seed),
  ),
  async encapsulate(key, randomness) {
    const result = await kem.encapsulate(key, randomness);
    const [lattice, curve] = [randomness.subarray(0, -X25519_BYTES), randomness.subarray(-X25519_BYTES)];
    trace.derive('ML-KEM randomness', [randomness], lattice);
    trace.derive("logarithm of X-Wing's X25519 half", [], curve);
    kemSecrets.set(startOf(result.enc), valueOf(lattice));
    return result;
  },
});

export const hpkeSeal =
  (seal: typeof Crypto.hpkeSeal): typeof seal =>
  async (key, info, aad, plaintext, randomness) => {
    const [name, output, isXWing] = [labelOf(info), valueOf(plaintext), key.length > X25519_BYTES];
    const sealed = await seal(key, info, aad, plaintext, randomness);
    const ciphertext = startOf(sealed);
    const inputs = isXWing ? [kemSecrets.get(valueOf(key))!, kemSecrets.get(ciphertext)!] : [];
    trace.steps.push({ name, inputs, threshold: isXWing ? 1 : 0, ciphertext, output });
    trace.seals.push({ type: basename(name), isXWing, at: Date.now(), ciphertext });
    return sealed;
  };

function recordShards(shards: Iterable<Uint8Array>, secret: Uint8Array, threshold: number): void {
  const inputs = [...shards].map(valueOf);
  for (const shard of inputs) trace.secrets.add(shard);
  trace.steps.push({ name: 'shards', inputs, threshold, output: valueOf(secret) });
}

export const splitShards =
  (split: typeof Crypto.splitShards): typeof split =>
  async (secret, count, threshold) => {
    const shards = await split(secret, count, threshold);
    recordShards(shards, secret, threshold);
    return shards;
  };

export const deriveShards = watch<[Uint8Array, unknown, number], Map<number, Uint8Array>>(
  (shards, secret, _, threshold) => recordShards(shards.values(), secret, threshold),
);

export const randomScalar = watch<[]>((scalar) => {
  // A dealer derives the same scalars when it deals again.
  if (!trace.scalars.has(valueOf(scalar)))
    trace.scalars.set(valueOf(scalar), unknown(trace.randomScalars.push(toNumber(scalar)) - 1));
});

const formOf = (scalar: Uint8Array): Form => trace.scalars.get(valueOf(scalar)) ?? constant(toNumber(scalar));
const logOf = (point: Uint8Array): Form | undefined => trace.logarithms.get(valueOf(point));

function note(table: Map<Value, Form>, result: Uint8Array, form: Form | undefined): void {
  if (form !== undefined && !table.has(valueOf(result))) table.set(valueOf(result), form);
}

function product(a: Form, b: Form): Form | undefined {
  const [x, y] = [findConstant(a), findConstant(b)];
  return x !== null ? scale(b, x) : y !== null ? scale(a, y) : undefined;
}

const sumOfScalars = (sign: bigint) =>
  watch<Two>((sum, a, b) => note(trace.scalars, sum, add(formOf(a), formOf(b), sign)));
const sumOfPoints = (sign: bigint) =>
  watch<Two>((sum, ...terms) => {
    const [a, b] = terms.map(logOf);
    note(trace.logarithms, sum, a && b && add(a, b, sign));
  });

const CURVE = {
  addScalars: sumOfScalars(1n),
  subtractScalars: sumOfScalars(-1n),
  multiplyScalars: watch<Two>((result, a, b) => {
    const form = product(formOf(a), formOf(b));
    if (form === undefined) throw new Error('the model cannot express a product of two secret scalars');
    note(trace.scalars, result, form);
  }),
  addPoints: sumOfPoints(1n),
  subtractPoints: sumOfPoints(-1n),
  multiplyBase: watch<One>((point, scalar) => note(trace.logarithms, point, formOf(scalar))),
  multiplyPoint: watch<Two>((point, scalar, base) => {
    const log = logOf(base);
    const form = log && product(formOf(scalar), log);
    // As in the OPRF, the base is hashed or blinded. The adversary gets the factor without finding either point.
    if (form === undefined) trace.derive('logarithm to another base', [], scalar);
    note(trace.logarithms, point, form);
  }),
  x25519PublicKey: watch<One>((_, seed) => trace.derive('logarithm of an X25519 key', [], seed)),
};

type Curve = Record<keyof typeof CURVE, (...args: Uint8Array[]) => Uint8Array>;
let curve: Curve | undefined;

export const readyCurve = (ready: () => Curve) => (): Curve => {
  const plain = ready();
  return (curve ??= {
    ...plain,
    ...Object.fromEntries(Object.entries(CURVE).map(([name, wrap]) => [name, wrap(plain[name as keyof Curve])])),
  });
};

export const pedersenGenerator = () => (): Uint8Array => curve!.multiplyBase(toScalar(LOG_H));

export const serve =
  (original: typeof Http.serve): typeof original =>
  async (handler, listener, request) => {
    if (listener === 'console') return original(handler, listener, request);
    const { path, headers = {}, body } = request;
    for (const part of [path, ...Object.values(headers), body?.bytes ?? '']) trace.observe(`request to ${path}`, part);
    const response = await original(handler, listener, request);
    trace.observe(`response of ${path}`, response.bytes);
    return response;
  };

interface Connection {
  execute(sql: string, params?: readonly unknown[]): unknown;
  query(sql: string, params?: readonly unknown[]): unknown;
}

/** Keeps every value that is written, which covers a snapshot at any moment, with its free pages and its log. */
export const SqliteConnection = (Base: new (path: string, ...rest: unknown[]) => Connection): typeof Base =>
  class extends Base {
    readonly #node: string;

    constructor(path: string, ...rest: unknown[]) {
      super(path, ...rest);
      this.#node = basename(dirname(path));
    }

    override execute(sql: string, params: readonly unknown[] = []): unknown {
      this.#record(sql, params);
      return super.execute(sql, params);
    }

    override query(sql: string, params: readonly unknown[] = []): unknown {
      if (!/^select /i.test(sql)) this.#record(sql, params);
      return super.query(sql, params);
    }

    #record(sql: string, params: readonly unknown[]): void {
      const source = `${this.#node}: ${sql.split(' ', 3).join(' ')}`;
      for (const each of [sql, ...params])
        if (typeof each === 'string' || each instanceof Uint8Array) trace.observe(source, each);
    }
  };
