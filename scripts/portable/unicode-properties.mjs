import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '../processes.mjs';
import { listFiles } from '../stamp.mjs';

/** All code points. The gaps between the parts keep surrogates from forming a pair, and are not matched across. */
function allCodePoints() {
  const parts = [
    [0, 0xdbff],
    [0xdc00, 0x10ffff],
  ];
  return parts.map(([first, last]) =>
    Array.from({ length: last - first + 1 }, (_, at) => String.fromCodePoint(first + at)).join(''),
  );
}

const escaped = (character) => `\\u{${character.codePointAt(0).toString(16)}}`;

function rangeOf(run) {
  const [first, last] = [escaped(run), escaped(Array.from(run.slice(-2)).at(-1))];
  return first === last ? first : `${first}-${last}`;
}

/**
 * Tabulates the property escapes in the libraries with the Unicode version of this Node.js.
 * @returns {Record<string, string>} for each escape, the content of an equal character class
 */
export function unicodeProperties() {
  const folders = ['crypto', 'protocol', 'client'].map((name) => `libs/${name}/src`);
  const sources = listFiles(ROOT, folders, /(?<!\.(spec|fixture))\.ts$/);
  const escapes = sources.flatMap((path) => readFileSync(join(ROOT, path), 'utf8').match(/\\[pP]\{[\w=]+\}/g) ?? []);
  const parts = allCodePoints();
  const rangesOf = (escape) => parts.flatMap((part) => part.match(new RegExp(`${escape}+`, 'gu')) ?? []).map(rangeOf);
  return Object.fromEntries([...new Set(escapes)].map((escape) => [escape, rangesOf(escape).join('')]));
}
