/*
 * esbuild gives a chunk every used file that an entry point of a library exports, whichever name the chunk imports from it. One
 * constant from `@wardkeep/protocol/internal` would load the whole protocol. The programs therefore import each name from its file.
 */
import { build } from 'esbuild';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { ROOT } from '../../../scripts/processes.mjs';

const ENTRY_POINTS = [
  '@wardkeep/crypto/internal',
  '@wardkeep/protocol/internal',
  '@wardkeep/client/internal',
  '@wardkeep/operator',
];

/** The names between the braces of an import, each with any `as`. */
const namesIn = (list) => list.match(/[\w$]+(?: as [\w$]+)?/g) ?? [];

/** @returns {Promise<Map<string, string>>} the file of each name that the entry point passes on */
async function readOrigins(entryPoint) {
  const path = fileURLToPath(import.meta.resolve(entryPoint));
  const locate = createRequire(path).resolve;
  const text = readFileSync(path, 'utf8');
  const { metafile } = await build({
    absWorkingDir: ROOT,
    entryPoints: text
      .matchAll(/^export \* from '(.+)';$/gm)
      .map(([, file]) => locate(file))
      .toArray(),
    format: 'esm',
    metafile: true,
    outdir: 'unwritten',
    write: false,
  });
  const origins = new Map();
  for (const { entryPoint: file, exports } of Object.values(metafile.outputs))
    for (const name of exports) origins.set(name, resolve(ROOT, file));
  for (const [, list, file] of text.matchAll(/^export \{(.*)\} from '(.+)';$/gm))
    for (const name of namesIn(list)) origins.set(name, locate(file));
  return origins;
}

const ORIGINS = new Map(await Promise.all(ENTRY_POINTS.map(async (name) => [name, await readOrigins(name)])));

/**
 * @param {string} text a compiled module
 * @returns {string} the module, with its imports from the entry points replaced
 */
export function importDirectly(text) {
  return text.replace(/^(import|export) \{([^}]*)\} from '(@wardkeep\/.+)';$/gm, (line, keyword, list, entryPoint) => {
    const origins = ORIGINS.get(entryPoint);
    if (origins === undefined) return line;
    const fileOf = (name) => JSON.stringify(origins.get(name.split(' ')[0]) ?? entryPoint);
    return namesIn(list)
      .map((name) => `${keyword} { ${name} } from ${fileOf(name)};`)
      .join(' ');
  });
}
