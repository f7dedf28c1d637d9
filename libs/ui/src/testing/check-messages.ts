/** Checks that a package's translations agree with each other and with its sources. */
import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';

type Tree = { readonly [key: string]: string | Tree };

interface MessageFaults {
  /** Keys that one language lacks, or whose placeholders differ. */
  readonly different: readonly string[];
  /** Keys that the sources use but no message defines. */
  readonly missing: readonly string[];
  /** Keys that no source uses. */
  readonly unused: readonly string[];
  /** Keys that could read “4 of 3”, because they count towards a goal without the format `atMost`. */
  readonly uncapped: readonly string[];
}

/** A language's message files: `en.json`, and parts such as `heirs.en.json`. */
const filesOf = (paths: readonly string[], language: string): readonly string[] =>
  paths.filter((path) => `.${basename(path)}`.endsWith(`.${language}.json`));

function flatten(tree: Tree, prefix = ''): Map<string, string> {
  return new Map(
    Object.entries(tree).flatMap(([key, value]) =>
      typeof value === 'string' ? [[`${prefix}${key}`, value] as const] : [...flatten(value, `${prefix}${key}.`)],
    ),
  );
}

const withoutPlural = (key: string): string => key.replace(/_(one|many|other|zero)$/, '');
const placeholders = (text: string | undefined): string =>
  [...(text ?? '').matchAll(/\{\{(\w+(?:,[^}]*)?)\}\}/g)]
    .map((match) => match[1])
    .sort()
    .join();

/** A `number` is a position, as in “key 2 of 3”. */
const UNCAPPED = /\{\{(?!number)\w+\}\} of (the )?\{\{(needed|limit|uses)\}\}/;

function sources(folder: string): string {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => /\.tsx?$/.test(name) && !name.includes('.spec.'))
    .map((name) => readFileSync(join(folder, name), 'utf8'))
    .join('\n');
}

/**
 * A key counts as used if a source quotes it, or has a template literal that starts with its prefix.
 *
 * @param folder - the package's `src`, which contains `messages/`
 * @param borrowed - the paths of the files that it loads from another package
 */
export function findMessageFaults(folder: string, borrowed: readonly string[] = []): MessageFaults {
  const own = readdirSync(join(folder, 'messages')).map((name) => join(folder, 'messages', name));
  const read = (language: string): Map<string, string> =>
    new Map(
      filesOf([...own, ...borrowed], language).flatMap((path) => [
        ...flatten(JSON.parse(readFileSync(path, 'utf8')) as Tree),
      ]),
    );
  const [en, es] = [read('en'), read('es')];
  const text = sources(folder);
  const keys = new Set([...en.keys()].map(withoutPlural));
  const prefixes = [...text.matchAll(/`(?:app:|ui:)?([\w.]+\.)\$\{/g)].map((match) => match[1] ?? '');
  const quoted = new Set([...text.matchAll(/['"`]([\w.-]+)['"`]/g)].map((match) => match[1] ?? ''));
  const asked = [...text.matchAll(/\bt\(\s*'([\w.-]+)'/g)].map((match) => match[1] ?? '');
  const both = new Set([...en.keys(), ...es.keys()]);
  return {
    different: [...both].filter(
      (key) => placeholders(en.get(key)) !== placeholders(es.get(key)) || !en.has(key) || !es.has(key),
    ),
    uncapped: [...en].flatMap(([key, message]) => (UNCAPPED.test(message) ? key : [])),
    missing: [...new Set(asked)].filter((key) => !keys.has(key)),
    unused: [...keys].filter((key) => !quoted.has(key) && !prefixes.some((prefix) => key.startsWith(prefix))),
  };
}
