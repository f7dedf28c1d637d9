/** What the oldest browsers of `.browserslistrc` lack, according to MDN's compatibility data. */
import { cpSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { BrowserName, CompatData, Identifier } from '@mdn/browser-compat-data';
import browserslist from 'browserslist';
import type { BrowserContext } from 'playwright-core';
import { listBuild } from '#scripts/list-build.mjs';
import { ROOT } from '#scripts/processes.mjs';

const { api, javascript } = createRequire(import.meta.url)('@mdn/browser-compat-data') as CompatData;

export const BROWSERS = browserslist(null, { path: ROOT });
const OLDEST = new Map(
  BROWSERS.map((each) => each.replace('ios_saf', 'safari_ios').split(/[ -]/) as [BrowserName, string]),
);

function isEverywhere({ __compat }: Identifier): boolean {
  return [...OLDEST].every(([browser, oldest]) =>
    [__compat?.support[browser] ?? []]
      .flat()
      .some(({ version_added: added, flags, prefix, alternative_name: alias }) => {
        const isPlain = (flags ?? prefix ?? alias) === undefined;
        return isPlain && Number.parseFloat(String(added).replace('≤', '')) <= Number.parseFloat(oldest);
      }),
  );
}

interface Feature {
  readonly owner: string;
  /** Null for the global itself. */
  readonly member: string | null;
  readonly isEverywhere: boolean;
}

const FEATURES = Object.entries({ ...api, ...javascript.builtins } as Record<string, Identifier>).flatMap(
  ([owner, data]): Feature[] => [
    { owner, member: null, isEverywhere: isEverywhere(data) },
    ...Object.entries(data as Record<string, Identifier>)
      .filter(([name]) => /^[a-z][A-Za-z\d]*(_static)?$/.test(name))
      .map(([name, part]) => ({ owner, member: name.replace('_static', ''), isEverywhere: isEverywhere(part) })),
  ],
);
const NEWER = FEATURES.filter((feature) => !feature.isEverywhere);
const OLD_NAMES = new Set(FEATURES.filter((each) => each.isEverywhere).map(({ owner, member }) => member ?? owner));

/**
 * Names the newer APIs that a minified script mentions: globals, their members, and calls of methods whose name no older API
 * has. It knows no types, so only {@link removeNewerApis} tells an iterator's `map` from an array's.
 */
export function findNewerApis(script: string): string[] {
  const find = (pattern: RegExp) => new Set([...script.matchAll(pattern)].map(([, name]) => name));
  const globals = find(/(?:new |instanceof |[=(,;:?&|!{}>](?=\w+[.(]\w))([A-Z]\w{3,})/g);
  const members = find(/\b(?=((?:[A-Z]\w+|navigator|document|window)\.\w+))/g);
  const calls = find(/\.(\w{4,})\(/g);
  const intl = Object.entries((javascript.builtins?.Intl ?? {}) as Record<string, Identifier>)
    .filter(([name, data]) => members.has(`Intl.${name}`) && !isEverywhere(data))
    .map(([name]) => `Intl.${name}`);
  const found = NEWER.flatMap(({ owner, member }) => {
    if (member === null) return globals.has(owner) ? [owner] : [];
    if ([owner, owner.toLowerCase()].some((name) => members.has(`${name}.${member}`))) return [`${owner}.${member}`];
    return OLD_NAMES.has(owner) && calls.has(member) && !OLD_NAMES.has(member) ? [`${member}()`] : [];
  });
  return [...new Set([...found, ...intl])].sort();
}

/** Runs in a page or worker before its own scripts. */
function remove(features: readonly Feature[]): void {
  const scope = globalThis as unknown as Record<string, { prototype?: object } | undefined>;
  for (const { owner, member } of features) {
    if (member === null) continue;
    const holders = owner === 'Window' ? [scope] : [scope[owner], scope[owner]?.prototype];
    for (const holder of holders) if (holder) Reflect.deleteProperty(holder, member);
  }
  for (const { owner, member } of features) if (member === null) Reflect.deleteProperty(scope, owner);
}

function removalScript(): string {
  // `Response.json` is both a new function and an old method.
  const old = new Set(FEATURES.filter((each) => each.isEverywhere).map(({ owner, member }) => `${owner}.${member}`));
  const features = NEWER.filter(({ owner, member }) => !old.has(`${owner}.${member}`));
  return `(${remove.toString()})(${JSON.stringify(features)});`;
}

/** Takes every API that one of the oldest browsers lacks out of a context's pages. */
export async function removeNewerApis(context: BrowserContext): Promise<void> {
  await context.addInitScript(removalScript());
}

/** Copies a built portal to a temporary folder, and takes those APIs out of its worker, which no init script reaches. */
export function copyWithOldWorker(portal: string): string {
  const folder = mkdtempSync(join(tmpdir(), 'old-portal-'));
  cpSync(portal, folder, { recursive: true });
  for (const name of readdirSync(join(folder, 'assets')).filter((each) => each.startsWith('client.worker'))) {
    const path = join(folder, 'assets', name);
    writeFileSync(path, removalScript() + readFileSync(path, 'utf8'));
  }
  listBuild(folder);
  return folder;
}
