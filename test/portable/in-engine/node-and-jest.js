/* As much of Jest and Node.js as the vector specs use. A missing matcher fails its test. */
import { decodeBase64url, decodeHex } from '@wardkeep/crypto/internal';

const steps = [];
const titles = [];

const withEach = (declare) =>
  Object.assign(declare, {
    each: (rows) => (title, body) =>
      rows.forEach((row, at) => declare(`${title} [${at}]`, () => (Array.isArray(row) ? body(...row) : body(row)))),
  });

export const describe = withEach((title, body) => {
  titles.push(title);
  body();
  titles.pop();
});
export const it = withEach((title, body) => steps.push({ title: [...titles, title].join(' > '), body }));
export const beforeAll = (body) => it('beforeAll', body);

function isEqual(actual, wanted) {
  if (typeof wanted !== 'object' || wanted === null || typeof actual !== 'object' || actual === null)
    return Object.is(actual, wanted);
  if (wanted instanceof Set || wanted instanceof Map) return isEqual([...actual].sort(), [...wanted].sort());
  const keys = Object.keys({ ...(partial.has(wanted) ? {} : actual), ...wanted });
  return keys.every((key) => isEqual(actual[key], wanted[key]));
}

function thrownBy(action) {
  try {
    return typeof action === 'function' ? void action() : action;
  } catch (error) {
    return error;
  }
}

const partial = new WeakSet();
const MATCHERS = {
  toBe: Object.is,
  toEqual: isEqual,
  toBeNull: (actual) => actual === null,
  toBeGreaterThan: (actual, bound) => actual > bound,
  toContain: (actual, part) => actual.includes(part),
  toHaveLength: (actual, length) => actual.length === length,
  toMatch: (actual, pattern) => pattern.test(actual),
  toThrow: (action, wanted) => thrownBy(action) !== undefined && isEqual(thrownBy(action), wanted),
  toThrowCode: (action, code) => thrownBy(action)?.code === code,
};

const matchersOf = (check) =>
  Object.fromEntries(Object.keys(MATCHERS).map((name) => [name, (wanted) => check(name, wanted)]));

export function expect(actual) {
  const check = (value, outcome) => (name, wanted) => {
    if (MATCHERS[name](value, wanted) !== outcome) throw new Error(`${name}: ${JSON.stringify([value, wanted])}`);
  };
  const rejects = (name, wanted) =>
    actual.then(
      () => Promise.reject(new Error('did not reject')),
      (error) => check(error, true)(name, wanted),
    );
  return { ...matchersOf(check(actual, true)), not: matchersOf(check(actual, false)), rejects: matchersOf(rejects) };
}
expect.objectContaining = (part) => partial.add(part) && part;

/** These take an interpreter minutes, or build input that is too deep for its JSON parser. */
const NOT_VECTORS = /against noble's VOPRF|however deep/;

export async function runSpecs() {
  const failures = [];
  const chosen = steps.filter(({ title }) => !NOT_VECTORS.test(title));
  for (const { title, body } of chosen) {
    await new Promise((resolve) => resolve(body())).catch((error) => failures.push(`${title}: ${error}`.slice(0, 500)));
  }
  return { count: chosen.length, failures };
}

export const ROOT = '';
export const join = (...parts) => parts.join('/');
const keyOf = (path) => String(path).replace(/^.*test\/vectors\//, '');
export const readFileSync = (path) => VECTOR_FILES[keyOf(path)];
export const readdirSync = (path) =>
  Object.keys(VECTOR_FILES).flatMap((key) => (key.startsWith(`${keyOf(path)}/`) ? key.split('/').slice(-1) : []));
export const readFixture = readFileSync;
export const describeWithFixtures = (title, body) => VECTOR_FILES.hasFixtures && describe(title, body);

export const Buffer = {
  from(text, encoding) {
    const bytes =
      encoding === 'hex' ? decodeHex(text) : decodeBase64url(text.replaceAll('+', '-').replaceAll('/', '_'));
    return Object.defineProperty(bytes, 'readDoubleBE', { value: () => new DataView(bytes.buffer).getFloat64(0) });
  },
};
