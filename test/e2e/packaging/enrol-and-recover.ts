import { mkdtemp, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { RunningFederation } from '../harness/index.js';
import { runAsUser } from './as-a-user.js';

export const SEED = 'legal winner thank year wave sausage worth useful legal winner thank yellow\n';
const PASSPORT = { surname: 'Eriksson', givenNames: 'Anna Maria', dateOfBirth: '1974-08-12' };

/**
 * Enrols {@link SEED} and recovers it on another device. Nodes and commands all run from one installation.
 *
 * @param bin - The folder with the installed `wardkeep` and `wardkeep-guardian`.
 * @param parent - A folder outside the checkout, for the user's files.
 * @returns The recovered secret.
 */
export async function enrolAndRecover(bin: string, parent: string): Promise<string> {
  const home = await mkdtemp(join(parent, 'anna-'));
  const wardkeep = async (...args: readonly string[]) =>
    (await runAsUser(home, join(bin, 'wardkeep'), ...args)).stdout.trim();
  await writeFile(join(home, 'seed'), SEED);
  await writeFile(join(home, 'passport'), JSON.stringify(PASSPORT));
  await writeFile(join(home, 'memorable'), 'the boat we called Margit\n');
  const identity = ['--identity-file', 'passport'];
  const memorable = ['--memorable-file', 'memorable'];

  const program = join(bin, 'wardkeep-guardian');
  const federation = await RunningFederation.found({ guardians: 3, program, policies: { recoveryDelaySeconds: 1 } });
  try {
    const invite = federation.plainInvite();
    await wardkeep('join', invite, '--state', 'phone');
    await wardkeep('enrol', '--secret-file', 'seed', ...identity, ...memorable, '--state', 'phone');
    await wardkeep('claim', 'open', invite, ...identity, '--state', 'laptop');
    const words = await wardkeep('claim', 'status', '--words', '--state', 'laptop');
    for (const { folder } of federation.nodes.slice(0, 2)) {
      const check = [...identity, '--method', 'in-person', '--document', 'passport'];
      await wardkeep('case', 'approve', words, '--dir', folder, ...check);
    }
    await wardkeep('claim', 'status', '--wait', '--state', 'laptop');
    await wardkeep('claim', 'recover', ...memorable, '--out', 'recovered', '--state', 'laptop');
    return await readFile(join(home, 'recovered'), 'utf8');
  } finally {
    await federation.close();
  }
}
