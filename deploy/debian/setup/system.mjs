/* Runs programs and replaces files for wardkeep-setup. */
import { spawnSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import * as fs from 'node:fs';
import { dirname } from 'node:path';

/** A failure that the operator can act on. deploy/runbook.md lists the codes. */
export class SetupError extends Error {
  constructor(code, message) {
    super(`${code}: ${message}`);
  }
}

export const succeeds = (program, ...args) => spawnSync(program, args, { stdio: 'ignore' }).status === 0;

/** Returns a program's output. If it fails, throws `code` with the advice and the program's own words. */
export function run([program, ...args], code, advice) {
  const { status, stdout, stderr, error } = spawnSync(program, args, { encoding: 'utf8', maxBuffer: Infinity });
  if (status !== 0) throw new SetupError(code, `${advice}\n${error?.message ?? (stderr.trim() || stdout.trim())}`);
  return stdout;
}

function withFile(path, flags, use) {
  const file = fs.openSync(path, flags, 0o600);
  try {
    return use(file);
  } finally {
    fs.closeSync(file);
  }
}

/** Returns a file's bytes, owner and mode, or null. Follows no link, because the node's user could point one at root's files. */
export function findFile(path) {
  if (!fs.existsSync(path)) return null;
  return withFile(path, fs.constants.O_NOFOLLOW, (file) => ({ ...fs.fstatSync(file), content: fs.readFileSync(file) }));
}

function writeAtomically(path, { content, uid = 0, gid = 0, mode = 0o644 }) {
  const partial = `${dirname(path)}/.wardkeep-${randomUUID()}`;
  fs.mkdirSync(dirname(path), { recursive: true });
  try {
    withFile(partial, 'wx', (file) => {
      fs.writeFileSync(file, content);
      fs.fchownSync(file, uid, gid);
      fs.fchmodSync(file, mode & 0o777);
      fs.fsyncSync(file);
    });
    fs.renameSync(partial, path);
    withFile(dirname(path), 'r', fs.fsyncSync);
  } finally {
    fs.rmSync(partial, { force: true });
  }
}

/** Changes to files and services that can be undone together. */
export class Changes {
  #files = [];
  #commands = [];

  /** Replaces a file, keeping its owner and mode. */
  write(path, content) {
    const before = findFile(path);
    if (before?.content.equals(Buffer.from(content))) return;
    writeAtomically(path, { ...before, content });
    this.#files.unshift({ path, before });
  }

  /** Names a command that `undo` runs once the files are back. */
  onUndo(...command) {
    this.#commands.unshift(command);
  }

  undo() {
    for (const { path, before } of this.#files) {
      if (before === null) fs.rmSync(path);
      else writeAtomically(path, before);
    }
    for (const command of this.#commands)
      if (!succeeds(...command)) console.error(`While undoing the changes, this failed: ${command.join(' ')}`);
  }
}
