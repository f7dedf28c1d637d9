import { join } from 'node:path';
import { stealFiles, tryToOpen } from '../faults/thief.js';
import type { DemoPerson } from './demo-person.js';
import type { DevFederation } from '@wardkeep/cli/dist/trial/dev-federation.js';
import type { Story } from './story.js';

/** The largest number of stolen nodes that must reveal nothing: t − 1. */
const BELOW_THRESHOLD = 2;

/**
 * Checks that a thief with two nodes' files and the memorable information cannot open the backup. As a control, the same
 * attack must succeed with three nodes.
 *
 * @param federation - all its nodes may be down
 * @param anna - whose memorable information the thief knows
 * @param folder - where the stolen copies go
 * @throws Error when a check fails
 */
export async function checkTheftResistance(
  story: Story,
  federation: DevFederation,
  anna: DemoPerson,
  folder: string,
): Promise<void> {
  story.chapter('A thief copies two guardians’ files, including their root keys, and knows the memorable information');
  const seed = Buffer.from(anna.seed);
  await story.time('attack with every pair of nodes, then with three', async () => {
    const stolen = await Promise.all(
      federation.nodes.map(({ plan }, at) => stealFiles(plan.folder, join(folder, `loot-${String(at + 1)}`))),
    );
    const codes = new Set<string>();
    for (const pair of pairsOf(stolen)) {
      const { nodes, secret, code } = await tryToOpen(pair, anna.memorable);
      if (nodes !== BELOW_THRESHOLD) throw new Error(`the thief found shares on ${String(nodes)} nodes instead of two`);
      if (secret !== null || code === null) throw new Error('two nodes were enough to recover the seed');
      codes.add(code);
    }
    story.tell(
      'The attack uses Wardkeep’s own code to combine the two shares of each key, derive the keys and decrypt the backup.',
      `It fails for each of the ten pairs: ${[...codes].join(', ')}. Two shares reveal nothing about a key.`,
    );
    const opened = await tryToOpen(stolen.slice(0, BELOW_THRESHOLD + 1), anna.memorable);
    if (opened.secret === null || !seed.equals(opened.secret))
      throw new Error('the control attack with three nodes failed');
    story.tell(
      'As a control, the same attack succeeds with a third guardian’s files. Three is the threshold:',
      'anyone with the files of three of these five guardians and the memorable information can recover the seed.',
    );
  });
}

function pairsOf<T>(items: readonly T[]): (readonly [T, T])[] {
  return items.flatMap((one, at) => items.slice(at + 1).map((other) => [one, other] as const));
}
