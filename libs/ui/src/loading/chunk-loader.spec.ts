import { describe, expect, it } from '@jest/globals';
import { chunkLoader } from './chunk-loader.js';

const imports: Record<string, string[]> = { './a.js': ['./b.js'], './b.js': ['./c.js'], './c.js': ['./b.js'] };

/** A loader whose first request for `failing` fails. */
function setUp(failing?: string) {
  const fetched: string[] = [];
  const ran: string[] = [];
  const runScript = async (url: string): Promise<void> => {
    const path = `.${new URL(url).pathname}`;
    const isLost = path === failing && !fetched.includes(path);
    fetched.push(path);
    await Promise.resolve();
    if (isLost) throw new TypeError('no signal');
    loader.register(path, (module, require) => {
      module.exports = { path };
      for (const imported of imports[path] ?? []) require(imported);
      ran.push(path);
    });
  };
  const repeat = (load: () => Promise<unknown>) => load().catch(load);
  const loader = chunkLoader({ entry: './a.js', imports }, { base: 'https://node.example/', runScript, repeat });
  return { loader, fetched, ran };
}

describe('the chunk loader', () => {
  it('fetches all that a chunk needs at once, and runs each chunk once, also in a cycle', async () => {
    const { loader, fetched, ran } = setUp();
    const loading = Promise.all([loader.load('./a.js'), loader.load('./b.js')]);
    expect(fetched).toEqual(['./a.js', './b.js', './c.js']);
    expect(await loading).toEqual([{ path: './a.js' }, { path: './b.js' }]);
    expect(ran).toEqual(['./c.js', './b.js', './a.js']);
  });

  it('fetches only the dependency that failed again', async () => {
    const { loader, fetched } = setUp('./c.js');
    expect(await loader.load('./a.js')).toEqual({ path: './a.js' });
    expect(fetched).toEqual(['./a.js', './b.js', './c.js', './c.js']);
  });

  it('rejects for an optional chunk, and loads it on the next call', async () => {
    const path = './optional-words.js';
    const { loader } = setUp(path);
    await expect(loader.load(path)).rejects.toThrow('no signal');
    expect(await loader.load(path)).toEqual({ path });
  });
});
