import { constants, type Stats } from 'node:fs';
import { access, readdir, stat } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { quoted } from '../../platform/files/shell-word.js';
import { codeOf } from '../../platform/system-fault.js';
import type { Setup } from './check-configuration.js';
import { failed, failedWith, type Finding, ok, skipped, warning } from './finding.js';

const { R_OK, W_OK, X_OK } = constants;
const OTHERS_WRITE = 0o022;
const OTHERS_ANY = 0o077;

/** The access that the node needs to a file, as bits for `access`, and the mode bits that expose the file to other users. */
interface Rule {
  readonly needs: number;
  readonly exposes: number;
}

const FOLDER: Rule = { needs: R_OK | W_OK | X_OK, exposes: OTHERS_WRITE };
/** Members of a group such as Debian's `ssl-cert` may read a TLS key. */
const TLS_KEY: Rule = { needs: R_OK, exposes: 0o027 };
/** The root key check reports the mode, because the node refuses to start with a wrong one. */
const ROOT_KEY: Rule = { needs: R_OK, exposes: 0 };
const RULES: readonly (readonly [name: RegExp, rule: Rule])[] = [
  [/^guardian\.db(-wal|-shm)?$|^node\.sock$/, { needs: R_OK | W_OK, exposes: OTHERS_ANY }],
  [/^node\.lock$/, { needs: R_OK | W_OK, exposes: OTHERS_WRITE }],
  [/^guardian\.db\.before-|^key-source\.json$|^alert-secrets$/, { needs: R_OK, exposes: OTHERS_ANY }],
  [/^(node|starts)\.json$/, { needs: R_OK, exposes: OTHERS_WRITE }],
];

/** Checks that the node's user can use its files, and that no other user can. It opens none of them. */
export async function checkFiles({ folder, file }: Setup): Promise<Finding[]> {
  let owner: number;
  let names: string[];
  try {
    owner = (await stat(folder)).uid;
    names = await readdir(folder);
  } catch (error) {
    if (codeOf(error) === 'ENOENT') return [skipped(`Not checked, because ${folder} does not exist.`, 'Check --dir.')];
    return [failedWith(error, "Check --dir, and run doctor as the node's user.")];
  }
  const files = new Map([[folder, FOLDER]]);
  for (const name of names.toSorted()) {
    const [, rule] = RULES.find(([pattern]) => pattern.test(name)) ?? [];
    if (rule !== undefined) files.set(join(folder, name), rule);
  }
  if (file?.keyFile !== undefined) files.set(resolve(folder, file.keyFile), ROOT_KEY);
  if (file?.tls !== undefined) {
    files.set(resolve(folder, file.tls.certFile), { needs: R_OK, exposes: OTHERS_WRITE });
    files.set(resolve(folder, file.tls.keyFile), TLS_KEY);
  }
  const findings = (await Promise.all([...files].map(([path, rule]) => checkFile(path, rule, owner)))).flat();
  return findings.length > 0 ? findings : [ok("The owners and modes of the node's files are correct.")];
}

async function checkFile(path: string, { needs, exposes }: Rule, owner: number): Promise<Finding[]> {
  const command = `chown ${owner} ${quoted(path)} && chmod u+${needs & W_OK ? 'rwX' : 'r'} ${quoted(path)}`;
  const repair = `Run doctor as the node's user. If the problem remains, run as root: ${command}`;
  let stats: Stats;
  try {
    stats = await stat(path);
    await access(path, needs);
  } catch (error) {
    // The check that needs a missing file reports it.
    if (codeOf(error) === 'ENOENT') return [];
    return [failedWith(error, codeOf(error) === 'EROFS' ? 'Read the system log for disk errors.' : repair)];
  }
  const findings: Finding[] = [];
  const mode = `mode ${(stats.mode & 0o777).toString(8).padStart(3, '0')}`;
  // Root passes `access` for any file, so the mode must show what the folder's owner can do.
  if (process.getuid?.() === 0 && owner !== 0 && !mayPermit(stats, owner, needs)) {
    const message = `User ${owner}, who owns the folder, cannot use ${path} (user ${stats.uid}, ${mode}).`;
    findings.push(failed(message, `Run: ${command}`));
  }
  if ((stats.mode & exposes) !== 0) {
    const wanted = (stats.mode & 0o777 & ~exposes).toString(8);
    findings.push(warning(`Other users have access to ${path} (${mode}).`, `Run: chmod ${wanted} ${quoted(path)}`));
  }
  return findings;
}

/** The user's groups are unknown, so the group's bits count. */
function mayPermit({ uid, mode }: Stats, user: number, needs: number): boolean {
  const granted = uid === user ? mode >> 6 : (mode >> 3) | mode;
  return (granted & needs) === needs;
}
