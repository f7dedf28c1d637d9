/**
 * One build of the app in a browser's cache. An entry's key is a file's path and hash, so builds share their unchanged files,
 * an interrupted download resumes, and storing one build never alters another.
 */

interface ListedFile {
  readonly path: string;
  readonly sha256: string;
}

/** What `scripts/list-build.mjs` writes into the worker. */
export interface Build {
  /** Differs between any two builds. It is not the digest, which covers the worker itself. */
  readonly id: string;
  /** All but the worker and `build.json`. */
  readonly files: readonly (ListedFile & { readonly type: string })[];
  readonly headers: Readonly<Record<string, string>>;
}

interface Surroundings {
  /** The app's address, with its final slash. */
  readonly base: string;
  readonly open: () => Promise<Pick<Cache, 'match' | 'put' | 'keys' | 'delete'>>;
  readonly fetch: (url: string, init: RequestInit) => Promise<Response>;
}

interface Entry {
  readonly key: string;
  readonly type: string;
  readonly isRight: (bytes: ArrayBuffer) => boolean | Promise<boolean>;
}

async function hashOf(bytes: ArrayBuffer): Promise<string> {
  const hash = new Uint8Array(await crypto.subtle.digest('SHA-256', bytes));
  return [...hash].map((byte) => byte.toString(16).padStart(2, '0')).join('');
}

function listsAll(bytes: ArrayBuffer, { files }: Build): boolean {
  const listed = (JSON.parse(new TextDecoder().decode(bytes)) as { readonly files: readonly ListedFile[] }).files;
  return files.every(({ path, sha256 }) => listed.some((each) => each.path === path && each.sha256 === sha256));
}

/** By path. The list comes first, so that a half-published site usually costs one small request. */
function entriesOf(build: Build, base: string): ReadonlyMap<string, Entry> {
  const list: Entry = {
    key: `${base}build.json?${build.id}`,
    type: 'application/json',
    isRight: (bytes) => listsAll(bytes, build),
  };
  const files = build.files.map(({ path, sha256, type }): [string, Entry] => [
    path,
    { key: `${base}${path}?${sha256}`, type, isRight: async (bytes) => (await hashOf(bytes)) === sha256 },
  ]);
  return new Map([['build.json', list], ...files]);
}

export function storedBuild(build: Build, { base, open, fetch }: Surroundings) {
  const entries = entriesOf(build, base);

  async function download(path: string, { type, isRight }: Entry): Promise<Response> {
    // Some hosts redirect `index.html` to the folder.
    const url = path === 'index.html' ? base : base + path;
    // The page has loaded most assets already. The browser's cache may also hold another build's file, or an error page.
    for (const cache of path.startsWith('assets/') ? (['force-cache', 'reload'] as const) : (['reload'] as const)) {
      const response = await fetch(url, { cache, priority: 'low' });
      const bytes = await response.arrayBuffer();
      if (response.ok && (await isRight(bytes))) return new Response(bytes, { headers: { 'Content-Type': type } });
    }
    throw new Error(`the home does not serve this build's ${path}`);
  }

  return {
    /** Stores what is missing, one file at a time to leave most of a slow line to the page. Rejects unless the build is whole. */
    async complete(): Promise<void> {
      const cache = await open();
      for (const [path, entry] of entries) {
        if ((await cache.match(entry.key)) === undefined) await cache.put(entry.key, await download(path, entry));
      }
    },

    /** Whether the path may be a file of this build, or an asset of the build that a tab still runs. */
    covers: (path: string): boolean => entries.has(path) || path.startsWith('assets/'),

    /** A stored file with the build's own headers, whatever the host sends. */
    async find(path: string): Promise<Response | null> {
      const key = entries.get(path)?.key;
      const stored = await (await open()).match(key ?? base + path, { ignoreSearch: key === undefined });
      if (stored === undefined) return null;
      return new Response(stored.body, { headers: [...stored.headers, ...Object.entries(build.headers)] });
    },

    async deleteOtherBuilds(): Promise<void> {
      const cache = await open();
      const own = new Set([...entries.values()].map(({ key }) => key));
      for (const request of await cache.keys()) if (!own.has(request.url)) await cache.delete(request);
    },
  };
}
