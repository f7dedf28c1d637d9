/** Uses the deploy files and their pages as an operator does. */
import { execFileSync, spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { CSRF_HEADER } from '@wardkeep/operator';
import { ROOT } from '#scripts/processes.mjs';
import type { Answer, GuardianNode } from '../harness/index.js';
import type { Host } from './network.js';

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

export function setupCodeOf({ folder }: GuardianNode): { code: string; url: string } {
  const args = [join(ROOT, 'scripts/bin/wardkeep-guardian.mjs'), 'setup-code'];
  return JSON.parse(execFileSync(process.execPath, args, { env: { WARDKEEP_DIR: folder }, encoding: 'utf8' }));
}

/**
 * Enters a setup code, as a browser at `origin` whose requests a proxy forwards to `upstream`.
 *
 * @returns The host name for which the node offers a passkey, or its error code.
 */
export async function offerPasskey(from: Host, upstream: string, origin: string, code: string): Promise<string> {
  const response = await from.fetch(`${upstream}/admin/v1/setup/passkey/options`, {
    method: 'POST',
    headers: { host: new URL(origin).host, origin, [CSRF_HEADER]: '1', 'content-type': 'application/json' },
    body: JSON.stringify({ code, name: 'ada' }),
  });
  const answer: Answer = await response.json();
  return response.ok ? answer.options.rp.id : answer.code;
}
