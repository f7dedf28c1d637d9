import { join } from 'node:path';
import { ROOT } from '../processes.mjs';

/* Noble relies on a JIT compiler. These rewrite its innermost loops for interpreters, and change no result (docs/adr/wallets.md). */

/** Fails the build if an upgrade has changed the code. */
function replaceOnce(code, before, after) {
  if (code.split(before).length !== 2) throw new Error(`the portable build expects one occurrence of: ${before}`);
  return code.replace(before, () => after);
}

function withFoldedRemainder(code) {
  const remainder = (value, modulus) =>
    `isDivisionSlow ? foldedRemainder(${value}, ${modulus}) : ${value} % ${modulus}`;
  const inMod = replaceOnce(code, 'const result = a % b;', `const result = ${remainder('a', 'b')};`);
  const inPow2 = replaceOnce(inMod, 'res %= modulo;', `res = ${remainder('res', 'modulo')};`);
  const module = JSON.stringify(join(ROOT, 'libs/crypto/dist/portable/remainder.js'));
  return `import { foldedRemainder, isDivisionSlow } from ${module};\n${inPow2}`;
}

/** One round of Keccak-p (FIPS 202 §3.2) without ι, on variables. Lane (x, y) of `a` is `a{10y + 2x}`, then its high half. */
function keccakRound() {
  const five = [0, 1, 2, 3, 4];
  const at = (name, x, y, half) => `${name}${10 * (y % 5) + 2 * (x % 5) + (half % 2)}`;
  const rotated = (name, x, y, half, bits) => {
    const [own, other] = [0, 1].map((next) => at(name, x, y, half + next + (bits >> 5)));
    return bits === 0 ? own : `(${own} << ${bits % 32} | ${other} >>> ${32 - (bits % 32)})`;
  };
  const offsets = { '0,0': 0 };
  for (let [t, x, y] = [0, 1, 0]; t < 24; [t, x, y] = [t + 1, y, (2 * x + 3 * y) % 5])
    offsets[`${x},${y}`] = (((t + 1) * (t + 2)) / 2) % 64;
  const columns = (line) => five.flatMap((x) => [0, 1].map((half) => line(x, half)));
  const lanes = (line) => five.flatMap((y) => columns((x, half) => line(x, y, half)));
  return [
    ...columns((x, h) => `var ${at('c', x, 0, h)} = ${five.map((y) => at('a', x, y, h)).join(' ^ ')}`),
    ...columns((x, h) => `var ${at('d', x, 0, h)} = ${at('c', x + 4, 0, h)} ^ ${rotated('c', x + 1, 0, h, 1)}`),
    ...lanes((x, y, h) => `${at('a', x, y, h)} ^= ${at('d', x, 0, h)}`),
    ...lanes((x, y, h) => `var ${at('b', y, 2 * x + 3 * y, h)} = ${rotated('a', x, y, h, offsets[`${x},${y}`])}`),
    ...lanes(
      (x, y, h) => `${at('a', x, y, h)} = ${at('b', x, y, h)} ^ ~${at('b', x + 1, y, h)} & ${at('b', x + 2, y, h)}`,
    ),
  ].join(';\n');
}

function withUnrolledKeccak(code) {
  const words = (line) => Array.from({ length: 50 }, (_, at) => line(at)).join(';\n');
  // Noble's `H` table has the low halves.
  return `${replaceOnce(code, 'keccakP(this.state32, this.rounds);', 'unrolledKeccakP(this.state32, this.rounds);')}
    function unrolledKeccakP(s, rounds) {
      ${words((at) => `var a${at} = s[${at}] | 0`)};
      for (var round = 24 - rounds; round < 24; round++) {
        ${keccakRound()};
        a0 ^= SHA3_IOTA_H[round];
        a1 ^= SHA3_IOTA_L[round];
      }
      ${words((at) => `s[${at}] = a${at}`)};
    }`;
}

/** @returns {string} the source of the file at `path`, changed if it is one of the two */
export function patchNoble(path, code) {
  if (/@noble.curves.abstract.modular\.js$/.test(path)) return withFoldedRemainder(code);
  return /@noble.hashes.sha3\.js$/.test(path) ? withUnrolledKeccak(code) : code;
}
