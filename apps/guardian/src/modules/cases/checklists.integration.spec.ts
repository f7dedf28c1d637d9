import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { NodeConfig, NodeFile } from '../../platform/config/node-config.js';
import { ChecklistsService } from './checklists.service.js';

const listener = { host: '127.0.0.1', port: 0 };
const FILE = { name: 'One', publicUrl: 'http://127.0.0.1:1', public: listener, admin: listener };
const SOURCE = { name: 'Service public', url: 'https://www.service-public.fr/' };

describe('when operators add their own checklists', () => {
  let folder: string;
  let own: ChecklistsService;
  beforeEach(async () => {
    folder = await mkdtemp(join(tmpdir(), 'wardkeep-checklists-'));
    own = new ChecklistsService(new NodeConfig(NodeFile.parse(FILE), { folder }));
  });
  afterEach(() => rm(folder, { recursive: true }));

  const write = async (name: string, content: unknown): Promise<void> => {
    await mkdir(join(folder, 'checklists'), { recursive: true });
    await writeFile(join(folder, 'checklists', name), typeof content === 'string' ? content : JSON.stringify(content));
  };

  it('returns none if the folder is missing', async () => {
    expect(await own.read()).toEqual({ checklists: {} });
  });

  it('reads them by country, with or without translations, and ignores other files', async () => {
    const french = { lines: [{ text: 'Appelez la mairie.', source: SOURCE }] };
    const both = { lines: [{ text: { en: 'Ring the town hall.', es: 'Llame al ayuntamiento.' }, source: SOURCE }] };
    await write('fr.json', `\uFEFF${JSON.stringify(french)}`);
    for (const stray of ['._fr.json', '.#fr.json', '~$fr.json']) await write(stray, '\0');
    await write('DE.json', both);
    await write('README.md', 'ours');
    expect(await own.read()).toEqual({ checklists: { DE: both, FR: french } });
  });

  it.each([
    ['france.json', { lines: [] }, 'two-letter country code'],
    ['fr.json', '{', 'fr.json, line 1: invalid JSON'],
    ['fr.json', { lines: [] }, 'lines: '],
    [
      'fr.json',
      { lines: [{ text: 'x', source: { ...SOURCE, url: 'http://x.fr' } }] },
      'lines[0].source.url must be an https',
    ],
    ['fr.json', { lines: [{ text: { en: 'x' }, source: SOURCE }] }, 'lines[0].text must be a text, or one for each'],
  ])('throws CHECKLIST_INVALID and names the fault for %s containing %j', async (...[name, content, fault]) => {
    await write(name, content);
    const message = expect.stringContaining(fault);
    await expect(own.read()).rejects.toMatchObject({ code: 'CHECKLIST_INVALID', detail: message });
  });
});
