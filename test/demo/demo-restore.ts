import { cp, mkdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { findFreePort } from '@wardkeep/testing/free-ports';
import { mustSucceed } from '../e2e/support/wardkeep.js';
import { foundThreeNodeFederation, inviteFrom, enrolSeed } from './demo-steps.js';
import { makePerson } from './demo-person.js';
import { until } from '@wardkeep/cli/dist/trial/dev-federation.js';
import { DevNode } from '@wardkeep/cli/dist/trial/dev-node.js';
import type { Scratch } from './scratch-folder.js';
import type { Story } from './story.js';

/** Restore: a guardian moves to a new machine, and a copy of its old node is superseded. */
export async function runRestoreDemo(story: Story, scratch: Scratch): Promise<void> {
  const at = (name: string): string => join(scratch.folder, name);
  story.chapter('Three guardians store Anna’s wallet seed');
  const federation = await foundThreeNodeFederation(story, scratch, 2);
  const anna = await makePerson(at('anna'));
  await enrolSeed(story, anna, (await inviteFrom(federation)).code);

  story.chapter('Ada exports a share file of her node and stores it offline');
  const passphrase = at('passphrase');
  await writeFile(passphrase, 'kettle orbit velvet candle thunder moss', { mode: 0o600 });
  await mkdir(at('drawer'));
  const ada = federation.first;
  const secret = ['--passphrase-file', passphrase];
  const { file } = await story.time('export a share file from the running node', () =>
    mustSucceed('guardian', 'backup', '--dir', ada.plan.folder, '--out', at('drawer'), ...secret),
  );
  story.tell(
    `${String(file).slice(scratch.folder.length + 1)} holds her keys, shares and log, encrypted with a passphrase.`,
  );

  story.chapter('Ada’s machine fails, but someone has a copy of its disk');
  await ada.stop();
  await cp(ada.plan.folder, at('copy'), { recursive: true, filter: (source) => !source.endsWith('.sock') });
  await rm(ada.plan.folder, { recursive: true });
  story.tell('The node’s folder is deleted. Only two guardians remain, the minimum that Anna needs.');

  story.chapter('Ada restores the node on a new machine with a new address');
  const port = await findFreePort();
  const url = `http://127.0.0.1:${String(port)}`;
  const folder = at('new-machine');
  const ports = ['--public-port', String(port), '--admin-port', String(await findFreePort())];
  const restored = await story.time('restore the node and verify every share', () =>
    mustSucceed('guardian', 'restore', String(file), '--dir', folder, '--url', url, ...ports, ...secret),
  );
  const fresh = await DevNode.make({ ...ada.plan, folder });
  scratch.atEnd(() => fresh.killNow());
  await story.time('wait until the restored node is acknowledged and ready', async () => {
    await fresh.start();
    await federation.untilReady([fresh]);
  });
  if (restored.damaged !== 0) throw new Error('the restored guardian has damaged shares');
  story.tell(
    'The other guardians acknowledge the restored node. It fetches what it signed after the export and resumes automatically.',
  );

  story.chapter('Someone starts the copy of the old node');
  const copy = await DevNode.make({ ...ada.plan, folder: at('copy') });
  scratch.atEnd(() => copy.killNow());
  await story.time('wait until the copy is superseded', async () => {
    await copy.start();
    await until('the copy to be superseded', async () =>
      (await copy.console.send('federation')).superseded ? true : null,
    );
  });
  const { acting } = await copy.console.send('federation');
  if (acting || !(await fresh.console.send('federation')).acting)
    throw new Error('the copy is ready, or the restored node is not');
  story.tell(
    'The other guardians reject the copy. It reports that it is superseded and does not try to take over again.',
  );
  const { healthy } = await checkUp(anna.phone);
  if (healthy !== 3) throw new Error('the check-up does not find the restored guardian');
  story.tell(
    'Anna’s phone knows only the old address, where the copy runs. It learns the restored node’s address and connects to it.',
    '3 of 3 guardians prove that they hold their shares.',
  );
  await Promise.all([copy.stop(), fresh.stop(), federation.stop()]);
}

async function checkUp(phone: string): Promise<{ readonly healthy: number }> {
  return until('all guardians to pass the check-up', async () => {
    const { backups } = (await mustSucceed('check-up', '--state', phone)) as { backups: [{ healthy: number }] };
    return backups[0].healthy === 3 ? backups[0] : null;
  });
}
