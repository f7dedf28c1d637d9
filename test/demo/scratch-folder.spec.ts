import { expect, it } from '@jest/globals';
import { once } from 'node:events';
import { existsSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { removeFolder } from './scratch-folder.js';

/** Creates a file as soon as the removal has begun. */
const LATE_WRITER = `
  const { existsSync, writeFile } = require('node:fs');
  const { parentPort, workerData: folder } = require('node:worker_threads');
  parentPort.postMessage('ready');
  while (existsSync(folder + '/0') && existsSync(folder + '/999'));
  writeFile(folder + '/late', '', () => undefined);
`;

it('removes a folder in which a file appears during the removal', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'late-'));
  for (let name = 0; name < 1000; name++) writeFileSync(join(folder, String(name)), '');
  const writer = new Worker(LATE_WRITER, { eval: true, workerData: folder });
  await once(writer, 'message');
  removeFolder(folder);
  await once(writer, 'exit');
  expect(existsSync(folder)).toBe(false);
});
