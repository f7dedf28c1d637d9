import { beforeEach, describe, expect, it } from '@jest/globals';
import { createHash } from 'node:crypto';
import { storedBuild } from './stored-build.js';

const BASE = 'https://home.example/app/';
const FIRST = { 'index.html': 'first page', 'assets/words-1.js': 'words', 'assets/main-1.js': 'first' };
const SECOND = { 'index.html': 'second page', 'assets/words-1.js': 'words', 'assets/main-2.js': 'second' };
type Files = Readonly<Record<string, string>>;

let stored: Map<string, Response>;
let published: Files;
let httpCache: Files;
let requests: string[];

const listOf = (files: Files) =>
  Object.entries(files).map(([path, text]) => ({ path, sha256: createHash('sha256').update(text).digest('hex') }));
const siteOf = (files: Files): Files => ({ ...files, 'build.json': JSON.stringify({ files: listOf(files) }) });

const cache = {
  async match(key: string, { ignoreSearch = false } = {}) {
    return [...stored].find(([url]) => (ignoreSearch ? url.split('?')[0] : url) === key)?.[1].clone();
  },
  put: async (key: string, response: Response) => void stored.set(key, response),
  keys: async () => [...stored.keys()].map((url) => new Request(url)),
  delete: async ({ url }: Request) => stored.delete(url),
} as unknown as Cache;

async function fetch(url: string, init: RequestInit): Promise<Response> {
  const path = url.slice(BASE.length) || 'index.html';
  if (init.cache === 'force-cache' && path in httpCache) return new Response(httpCache[path]);
  requests.push(path);
  return new Response(published[path] ?? 'not found', { status: path in published ? 200 : 404 });
}

function buildOf(files: Files) {
  const listed = listOf(files).map((file) => ({ ...file, type: 'text/listed' }));
  const build = { id: listed[0]!.sha256, files: listed, headers: { 'X-Frame-Options': 'DENY' } };
  return storedBuild(build, { base: BASE, open: async () => cache, fetch });
}
const [first, second] = [buildOf(FIRST), buildOf(SECOND)];
const textOf = async (build: typeof first, path: string) => (await build.find(path))?.text();

beforeEach(() => {
  [stored, published, httpCache, requests] = [new Map(), siteOf(FIRST), {}, []];
});

describe('when the first build is stored', () => {
  it("serves its files with the build's types and headers, not the host's", async () => {
    await first.complete();
    const page = await first.find('index.html');
    expect([...page!.headers]).toEqual([
      ['content-type', 'text/listed'],
      ['x-frame-options', 'DENY'],
    ]);
    expect(await page!.text()).toBe('first page');
  });

  it("takes assets from the browser's cache, unless it has wrong ones", async () => {
    httpCache = { 'assets/words-1.js': 'words', 'assets/main-1.js': 'an error page' };
    await first.complete();
    expect(requests).toEqual(['build.json', 'index.html', 'assets/main-1.js']);
    expect(await textOf(first, 'assets/main-1.js')).toBe('first');
  });

  it('gives up after one request if the home has another build by now', async () => {
    published = siteOf(SECOND);
    await expect(first.complete()).rejects.toThrow("does not serve this build's build.json");
    expect([requests, stored.size]).toEqual([['build.json'], 0]);
  });
});

describe('when a second build is published', () => {
  beforeEach(async () => {
    await first.complete();
    [published, requests] = [siteOf(SECOND), []];
  });

  it('downloads only what has changed', async () => {
    await second.complete();
    expect(requests).toEqual(['build.json', 'index.html', 'assets/main-2.js']);
  });

  it.each([
    ['is missing', { ...siteOf(FIRST), 'index.html': 'second page', 'build.json': siteOf(SECOND)['build.json']! }],
    ['is cut short', { ...siteOf(SECOND), 'assets/main-2.js': 'sec' }],
  ])('fails if a file %s, leaves the first build whole, and resumes later', async (_, site) => {
    published = site;
    await expect(second.complete()).rejects.toThrow('assets/main-2.js');
    expect([await textOf(first, 'index.html'), await textOf(first, 'assets/main-1.js')]).toEqual([
      'first page',
      'first',
    ]);
    [published, requests] = [siteOf(SECOND), []];
    await second.complete();
    expect(requests).toEqual(['assets/main-2.js']);
  });

  it("serves the first build's assets until they are deleted", async () => {
    await second.complete();
    expect(await textOf(second, 'assets/main-1.js')).toBe('first');
    await second.deleteOtherBuilds();
    const paths = ['assets/main-1.js', 'assets/words-1.js', 'index.html'];
    expect(await Promise.all(paths.map((path) => textOf(second, path)))).toEqual([undefined, 'words', 'second page']);
    expect(stored.size).toBe(4);
  });
});
