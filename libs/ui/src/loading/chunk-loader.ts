/** Fetches and links the chunks that `vite-chunks.js` makes. Unlike a browser's own loader, it forgets a failure. */

/** What the build knows of its chunks, by relative path. */
export interface ChunkGraph {
  readonly entry: string;
  readonly imports: Readonly<Record<string, readonly string[]>>;
}

type ChunkBody = (
  module: { exports: unknown },
  require: (path: string) => unknown,
  importChunk: (path: string) => Promise<unknown>,
  chunkUrl: string,
) => void;

interface ChunkHost {
  /** The URL to which paths are relative. */
  readonly base: string;
  /** Fetches a script and runs it. */
  readonly runScript: (url: string) => Promise<unknown>;
  /** Fetches an optional script into the browser's cache. Unlike running it, that can be cancelled. */
  readonly prefetch?: (url: string) => Promise<unknown>;
  /** Repeats a load until it succeeds. */
  readonly repeat: (load: () => Promise<unknown>) => Promise<unknown>;
}

/** Whether the app can go on without this chunk. Its import then rejects instead of waiting for the network. */
export const isOptional = (path: string): boolean => path.startsWith('./optional-');

export function chunkLoader({ imports }: ChunkGraph, { base, runScript, prefetch, repeat }: ChunkHost) {
  const bodies = new Map<string, ChunkBody>();
  const modules = new Map<string, { exports: unknown }>();
  const fetching = new Map<string, Promise<unknown>>();

  async function fetchScript(path: string): Promise<void> {
    const url = new URL(path, base).href;
    if (prefetch !== undefined && isOptional(path)) await prefetch(url);
    await runScript(url);
  }

  async function fetchChunk(path: string): Promise<void> {
    if (bodies.has(path)) return;
    const running = fetching.get(path) ?? fetchScript(path).finally(() => fetching.delete(path));
    fetching.set(path, running);
    await running;
    if (!bodies.has(path)) throw new TypeError(`script is not the chunk ${path}`);
  }

  function run(path: string): unknown {
    const known = modules.get(path);
    if (known !== undefined) return known.exports;
    const body = bodies.get(path);
    if (body === undefined) throw new TypeError(`chunk ${path} has not arrived`);
    const module = { exports: {} };
    // Set first, because chunks may import each other.
    modules.set(path, module);
    try {
      body(module, run, load, new URL(path, base).href);
    } catch (error) {
      modules.delete(path);
      throw error;
    }
    return module.exports;
  }

  async function load(path: string): Promise<unknown> {
    const needed = new Set([path]);
    for (const each of needed) for (const imported of imports[each] ?? []) needed.add(imported);
    const fetchAll = () => Promise.all([...needed].map(fetchChunk));
    await (isOptional(path) ? fetchAll() : repeat(fetchAll));
    return run(path);
  }

  async function loadGroup(name: string): Promise<unknown> {
    const path = Object.keys(imports).find((each) => each.startsWith(`./${name}-`));
    if (path === undefined) throw new TypeError(`the build has no chunk ${name}`);
    return load(path);
  }

  return { register: (path: string, body: ChunkBody): void => void bodies.set(path, body), run, load, loadGroup };
}
