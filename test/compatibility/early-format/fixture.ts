/** Data written by commit e0ae1f16 (see make-fixture.mjs), and the exports that version 1 of the export format made of it. */
import { execFile } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import type { IdentityInput } from '@wardkeep/protocol';
import { ROOT } from '#scripts/processes.mjs';
import { WARDKEEP, type CommandResult } from '../../e2e/support/wardkeep.js';

const FOLDER = join(ROOT, 'test/compatibility/early-format');

/** Reads a file of the fixture, and decompresses it if its name says so. */
export function readFixture(name: string): Buffer {
  const bytes = readFileSync(join(FOLDER, name));
  return name.endsWith('.gz') ? gunzipSync(bytes) : bytes;
}

type OwnerName = 'plain' | 'titled' | 'rotating' | 'testator' | 'quorum' | 'interrupted';
export const OWNERS = JSON.parse(readFixture('owners.json').toString()) as Record<OwnerName, IdentityInput>;

/** An invite, and the response bodies of running guardian 1 by path. */
export const RECORDED = JSON.parse(readFixture('responses.json').toString()) as {
  readonly invite: string;
  readonly responses: Readonly<Record<string, unknown>>;
};

/** The unencrypted export of a guardian. */
export const frozenExport = (index: number): Buffer => readFixture(`export-${String(index)}.wkshare.gz`);

/** An export without its header and its digest, which hold the time at which it was made. */
export const rowsOf = (file: Buffer): string[] => file.toString().split('\n').slice(1, -2);

/** Copies a guardian's folder into a new one. Guardian 3 has its database in `guardian-3.sql.gz`. */
export function unpackNode(index: number, to: string): string {
  const from = `guardian-${String(index)}`;
  mkdirSync(to, { recursive: true, mode: 0o700 });
  for (const name of readdirSync(join(FOLDER, from)))
    writeFileSync(join(to, name.replace(/\.gz$/, '')), readFixture(join(from, name)), { mode: 0o600 });
  return to;
}

/**
 * Runs `wardkeep … --json` with the real Argon2id, which wrote the fixture.
 *
 * @param work - The working and home folder.
 */
export function runWardkeep(
  work: string,
  args: readonly string[],
  env: NodeJS.ProcessEnv = {},
): Promise<CommandResult> {
  const NODE_OPTIONS = (process.env.NODE_OPTIONS ?? '').replace(/--import=\S*argon2-light\S*/g, '');
  const options = { cwd: work, env: { ...process.env, NODE_OPTIONS, XDG_STATE_HOME: work, ...env } };
  return new Promise<Omit<CommandResult, 'json'>>((resolve) => {
    const child = execFile(process.execPath, [WARDKEEP, ...args, '--json'], options, (_, stdout, stderr) => {
      resolve({ code: child.exitCode, stdout, stderr });
    });
  }).then((result) => ({ ...result, json: JSON.parse(result.stdout) as unknown }));
}
