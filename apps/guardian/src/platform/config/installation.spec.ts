import { expect, it } from '@jest/globals';
import { readFileSync } from 'node:fs';
import { describeInstallation } from './installation.js';

it("recognises Docker by the image's folder", () => {
  const dockerfile = readFileSync(new URL('../../../../../deploy/Dockerfile', import.meta.url), 'utf8');
  expect(describeInstallation(/WARDKEEP_DIR=(\S+)/.exec(dockerfile)![1]!).kind).toBe('docker');
});

it('names any other folder in the command, quoted for a shell', () => {
  expect(describeInstallation('/srv/my node')).toMatchObject({
    kind: 'host',
    command: { after: "--dir '/srv/my node'" },
  });
});
