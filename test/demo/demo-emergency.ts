import { readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { mustSucceed, wardkeep } from '../e2e/support/wardkeep.js';
import { foundThreeNodeFederation, inviteFrom, enrolSeed } from './demo-steps.js';
import { makePerson } from './demo-person.js';
import type { Scratch } from './scratch-folder.js';
import type { Story } from './story.js';

/** Emergency recovery from share files after every node is lost. */
export async function runEmergencyDemo(story: Story, scratch: Scratch): Promise<void> {
  const at = (name: string): string => join(scratch.folder, name);
  story.chapter('Three guardians store Anna’s wallet seed, and each exports a share file');
  const federation = await foundThreeNodeFederation(story, scratch, 2);
  const anna = await makePerson(at('anna'));
  await enrolSeed(story, anna, (await inviteFrom(federation)).code);
  const passphrases: string[] = [];
  const shares: string[] = [];
  await story.time('export three share files', async () => {
    for (const [position, { plan: node }] of federation.nodes.entries()) {
      const passphrase = at(`passphrase-${String(position)}`);
      await writeFile(passphrase, `only ${node.name} knows this one`, { mode: 0o600 });
      const share = at(`share-${String(position + 1)}.wkshare`);
      await mustSucceed('guardian', 'backup', '--dir', node.folder, '--out', share, '--passphrase-file', passphrase);
      passphrases.push(passphrase);
      shares.push(share);
    }
  });

  story.chapter('The phone and all three nodes are lost');
  await federation.stop();
  await rm(at('nodes'), { recursive: true });
  await anna.losePhone();
  story.tell('Only the three share files, their passphrases and Anna’s memorable information remain.');

  story.chapter('Two guardians bring their share files to Anna’s offline laptop');
  const recover = (count: number, memorable: string) => {
    const files = ['--share', ...shares.slice(0, count), '--passphrase-file', ...passphrases.slice(0, count)];
    const person = ['--identity-file', anna.identityFile, '--memorable-file', memorable];
    return wardkeep(['emergency', 'recover', ...files, ...person, '--out', anna.recoveredFile]);
  };
  const alone = await recover(1, anna.memorableFile);
  const wrong = await recover(2, anna.wrongFile);
  if (alone.json.code !== 'SHARES_TOO_FEW' || wrong.json.code !== 'WRONG_MEMORABLE')
    throw new Error('recovery with one file or wrong memorable information did not fail as expected');
  story.tell('Recovery fails with only one share file, and with two files and the wrong memorable information.');
  const right = await story.time('recover the seed (two Argon2id hashes)', () => recover(2, anna.memorableFile));
  if (right.json.ok !== true) throw new Error(`recovery failed: ${JSON.stringify(right.json)}`);
  const recovered = await readFile(anna.recoveredFile, 'utf8');
  if (recovered !== anna.seed) throw new Error('the recovered seed differs from the original');
  story.tell(`“${recovered}”`, 'The recovered seed matches the original. No server was contacted.');
}
