import { BUILD_NOTICE, buildFedimint, findMissingForFedimint, ISOLATED_NODE } from '#scripts/fedimint.mjs';
import { run } from '#scripts/processes.mjs';
import { runEcashDemo } from './demo-ecash.js';
import { runEmergencyDemo } from './demo-emergency.js';
import { runInheritanceDemo } from './demo-inheritance.js';
import { runRecoveryDemo } from './demo-recovery.js';
import { runReshareDemo } from './demo-reshare.js';
import { runRestoreDemo } from './demo-restore.js';
import { makeScratch } from './scratch-folder.js';
import { Story } from './story.js';

const USAGE = `usage: npm run demo [-- inheritance | restore | emergency | reshare | ecash]

Runs a scenario with real guardian processes on this machine:

  (default)     enrol a wallet seed with five guardians, lose it, and recover it
  inheritance   release a will and a wallet to heirs
  restore       restore a guardian on a new machine
  emergency     recover a seed from share files, without any server
  reshare       replace guardians while the federation is in use
  ecash         get real e-cash back, as owner and heir; needs Linux, Rust and a long first build

The others take about a minute. Each removes its temporary files. Exits with a non-zero status if a check fails.
`;

const STORIES = {
  recovery: runRecoveryDemo,
  inheritance: runInheritanceDemo,
  restore: runRestoreDemo,
  emergency: runEmergencyDemo,
  reshare: runReshareDemo,
  ecash: runEcashDemo,
} as const;
type StoryName = keyof typeof STORIES;
const isStory = (name: string): name is StoryName => Object.hasOwn(STORIES, name);

async function demo(tell: (typeof STORIES)[StoryName]): Promise<void> {
  const story = new Story((text) => process.stdout.write(text));
  const scratch = makeScratch('demo');
  await tell(story, scratch);
  story.showTimings();
  scratch.clean();
  story.chapter('All checks passed. Temporary files were removed.');
}

/** Builds with the network, and then starts this program again without it. */
async function buildAndIsolate(): Promise<number> {
  process.stdout.write(`${BUILD_NOTICE}\n`);
  const missing = findMissingForFedimint();
  if (missing !== null) {
    process.stderr.write(`This demo needs ${missing}.\n`);
    return 1;
  }
  await buildFedimint();
  return run(ISOLATED_NODE, [...process.argv.slice(1, 3), 'isolated']);
}

const [chosen = 'recovery', stage] = process.argv.slice(2);
if (chosen === '--help') process.stdout.write(USAGE);
else if (!isStory(chosen)) {
  process.stderr.write(USAGE);
  process.exit(2);
} else {
  try {
    if (chosen === 'ecash' && stage !== 'isolated') process.exit(await buildAndIsolate());
    await demo(STORIES[chosen]);
    process.exit(0);
  } catch (error) {
    process.stderr.write(`\ndemo failed: ${error instanceof Error ? (error.stack ?? error.message) : String(error)}\n`);
    process.exit(1);
  }
}
