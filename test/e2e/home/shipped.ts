/** Reads the deploy files and their pages as an operator's tools do. */
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '#scripts/processes.mjs';
import type { Answer } from '../harness/index.js';

export const read = (path: string): string => readFileSync(join(ROOT, path), 'utf8');

/** The first code block with this text on a page of docs/operations. */
export function documented(page: string, text: string): string {
  const blocks = [...read(`docs/operations/${page}`).matchAll(/```\w*\n([^`]+)```/g)].map(([, block]) => block!.trim());
  const found = blocks.find((block) => block.includes(text));
  if (found === undefined) throw new Error(`${page} has no code block with ${text}`);
  return found;
}

/** Has Compose resolve files with the content of a `.env` file. A warning is an error. */
export function resolveCompose(folder: string, files: readonly string[], variables: string): Answer {
  writeFileSync(join(folder, '.env'), variables);
  const args = [...files.flatMap((file) => ['--file', file]), '--env-file', '.env', 'config', '--format', 'json'];
  const env = { PATH: process.env.PATH, HOME: folder };
  const { status, stdout, stderr } = spawnSync('docker-compose', args, { cwd: folder, env, encoding: 'utf8' });
  if (status !== 0 || stderr !== '') throw new Error(`Compose says: ${stderr}`);
  return JSON.parse(stdout);
}
