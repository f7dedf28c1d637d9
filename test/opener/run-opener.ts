// Runs the Python opener as a user would, or calls its functions.
import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { EmergencySecrets } from '@wardkeep/client/emergency';
import type { IdentityInput } from '@wardkeep/protocol/internal';
import { ROOT } from '#scripts/processes.mjs';

export const OPENER = join(ROOT, 'docs/protocol/wardkeep_open.py');

/** `-I -S` leaves only the standard library. */
export function python(args: readonly string[], input = '', env: NodeJS.ProcessEnv = {}) {
  return new Promise<{ isOk: boolean; stdout: string; stderr: string }>((resolve) => {
    const options = { env: { ...process.env, ...env }, maxBuffer: 2 ** 27 };
    execFile('python3', ['-I', '-S', '-X', 'utf8', ...args], options, (error, stdout, stderr) => {
      resolve({ isOk: error === null, stdout, stderr });
    }).stdin!.end(input);
  });
}

const CALL = `
import json, runpy, sys
scope = runpy.run_path(sys.argv[1])
function = eval(sys.argv[2], scope)
def outcome(value):
    try:
        return function(value)
    except scope["OpenError"] as error:
        return {"code": error.code}
print(json.dumps([outcome(value) for value in json.load(sys.stdin)]))`;

/** Applies a Python function to each input, in the opener's scope. An error becomes `{code}`. */
export async function callOpener(expression: string, inputs: readonly unknown[], env = {}): Promise<unknown[]> {
  const { isOk, stdout, stderr } = await python(['-c', CALL, OPENER, expression], JSON.stringify(inputs), env);
  if (!isOk) throw new Error(stderr);
  return JSON.parse(stdout) as unknown[];
}

export interface OpenerInput {
  readonly identity: IdentityInput;
  readonly memorable: string | null;
  readonly passphrases?: readonly string[];
  readonly sheets?: readonly string[];
  /** Python's arguments before the opener's path. */
  readonly wrapper?: readonly string[];
}

type Version = Pick<EmergencySecrets, 'backupVersion' | 'cautions'>;

interface Opened {
  readonly versions: Version[];
  /** Each backup's secrets by label, in base64. */
  readonly backups: Record<string, string>[];
  readonly stderr: string;
}

/**
 * @param shares - paths or contents
 * @throws Error with the opener's last line, which begins with a code
 */
export async function runOpener(shares: readonly (string | Uint8Array)[], input: OpenerInput): Promise<Opened> {
  const { identity, memorable, passphrases = [], sheets = [], wrapper = [] } = input;
  const folder = mkdtempSync(join(tmpdir(), 'wardkeep-opener-'));
  const file = (name: string, content: string | Uint8Array): string => {
    writeFileSync(join(folder, name), content);
    return join(folder, name);
  };
  try {
    const args = [...wrapper, OPENER, '--json', '--out', join(folder, 'out')];
    args.push(
      ...shares.map((share, at) => (typeof share === 'string' ? share : file(`file-${at + 1}.wkshare`, share))),
    );
    args.push('--identity-file', file('identity', JSON.stringify(identity)));
    args.push(...passphrases.flatMap((text, at) => ['--passphrase-file', file(`passphrase-${at}`, text)]));
    args.push(...sheets.flatMap((text, at) => ['--sheet', file(`sheet-${at}`, text)]));
    if (memorable !== null) args.push('--memorable-file', file('words', memorable));
    const { isOk, stdout, stderr } = await python(args);
    if (!isOk) throw new Error(stderr.trim().split('\n').at(-1));
    const listed = JSON.parse(stdout) as { backups: (Version & { secrets: { label: string; file: string }[] })[] };
    const backups = listed.backups.map(({ secrets }) =>
      Object.fromEntries(secrets.map((secret) => [secret.label, readFileSync(secret.file, 'base64')])),
    );
    return { backups, versions: listed.backups, stderr };
  } finally {
    rmSync(folder, { recursive: true });
  }
}

export const textsOf = ({ backups }: Opened): string[] =>
  backups.flatMap((secrets) => Object.values(secrets).map((secret) => Buffer.from(secret, 'base64').toString()));
