import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from '@jest/globals';
import { findShareFileNote } from '../modules/share-files/share-file-note.js';
import { loadConfig } from '../platform/config/node-config.js';
import { readDatabase } from '../platform/database/read-older.js';
import { SettingsRepository } from '../platform/settings/settings.repository.js';
import { startTestNode } from '../testing/test-node.js';
import { backUpNode } from './back-up-node.js';

describe('a backup of a SQLite node', () => {
  it('is recorded by the node while it runs, and by the command otherwise', async () => {
    const node = await startTestNode();
    try {
      const config = await loadConfig({ folder: node.folder });
      const findLast = () =>
        readDatabase(config.database, (database) => findShareFileNote(new SettingsRepository(database)));
      const readMainFile = async () => (await readFile(join(node.folder, 'guardian.db'))).toString('base64');
      const before = await readMainFile();
      const running = await backUpNode(config, join(node.folder, 'running'), null);
      expect(await findLast()).toMatchObject({ to: running.file });
      // A checkpoint would have copied the note into it.
      expect((await readMainFile()) === before).toBe(true);
      await node.running.stop();
      const stopped = await backUpNode(config, join(node.folder, 'stopped'), null);
      expect(await findLast()).toMatchObject({ to: stopped.file });
    } finally {
      await node.stop();
    }
  });
});
