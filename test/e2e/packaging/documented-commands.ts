import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { createRequire } from 'node:module';
import { delimiter, join } from 'node:path';
import { ROOT } from '#scripts/processes.mjs';

/** The options of `npm install` in the docs whose value is the next word. */
const TAKES_VALUE = new Set(['--prefix', '--workspace', '-w']);

function findNpm(): string {
  const onPath = (process.env.PATH ?? '').split(delimiter).map((folder) => join(folder, 'npm'));
  const npm = process.env['npm_execpath'] ?? onPath.find((path) => existsSync(path));
  if (npm === undefined) throw new Error('npm is not on the PATH');
  return realpathSync(npm);
}

/** The parser of the installed npm. It reads neither files nor the network. */
const parseSpec = createRequire(findNpm())('npm-package-arg') as (spec: string) => { readonly type: string };

/** The fenced code blocks of a Markdown page, given by its path in the checkout. */
export function codeBlocksOf(page: string): string[] {
  const blocks = readFileSync(join(ROOT, page), 'utf8').matchAll(/^ *```\w*\n(.*?)\n *```$/gms);
  return [...blocks].map(([, block]) => block!);
}

/** The package specs of every `npm install` in a shell script. */
export function installSpecsOf(script: string): string[] {
  const commands = script.replaceAll('\\\n', ' ').matchAll(/\bnpm (?:install|i|add) +([^\n;&|]*)/g);
  return [...commands].flatMap(([, rest]) => {
    const words = rest!.replace(/(^|\s)#.*/, '').match(/[^\s'"]+/g) ?? [];
    return words.filter((word, at) => !word.startsWith('-') && !TAKES_VALUE.has(words[at - 1] ?? ''));
  });
}

/** The types of npm's parser that match the spec as a reader understands it. */
function intendedTypes(spec: string): string[] {
  if (spec.startsWith('git+')) return ['git'];
  if (/\.(tgz|tar\.gz)$/.test(spec)) return ['file'];
  return /^[^@].*\/|^[./]/.test(spec) ? ['directory'] : ['range', 'version', 'tag'];
}

/** The specs that npm would not read as intended: it takes `dist/a.tgz` for a GitHub repository, and a glob can match other archives. */
export function misreadSpecsOf(script: string): string[] {
  return installSpecsOf(script).filter(
    (spec) => spec.includes('*') || !intendedTypes(spec).includes(parseSpec(spec).type),
  );
}

/** Returns the script, so that a test can run it. Throws if npm would install something that the script does not mean. */
export function requireIntendedSpecs(script: string): string {
  const misread = misreadSpecsOf(script);
  if (misread.length > 0) throw new Error(`npm would misread ${misread.join(', ')}`);
  return script;
}

/** The one code block of a page that contains `text`. */
export function getInstallBlock(page: string, text: string): string {
  const blocks = codeBlocksOf(page).filter((block) => block.includes(text));
  if (blocks.length !== 1) throw new Error(`${page} must have one block with "${text}", got ${String(blocks.length)}`);
  return requireIntendedSpecs(blocks[0]!);
}
