// The federation of a release's fixtures that is stopped in a reshare, with the files that the reshare will outdate.
import { ok } from 'node:assert';
import { mkdirSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { holdCeremony } from '../e2e/harness/ceremony.js';
import type { GuardianNode } from '../e2e/harness/guardian-node.js';
import { freezeAll } from '../e2e/harness/reshares.js';
import { copiesOf, copyNow, setCopies, startWebdav, waitForCopy } from '../e2e/harness/storage-servers.js';
import { startLimitedWebdav } from '../e2e/harness/storage-stand-ins.js';
import { waitFor } from '../e2e/harness/wait.js';
import { World } from '../e2e/harness/world.js';
import { destroy } from '../e2e/support/fire.js';
import { type CopyStage, startCopies } from './freeze-copies.js';
import { addNode, enrolOwner, ownerNamed, put, RESHARE_PORT, saveFile, saveFolder } from './freeze-stage.js';
import { Cli, guardianOf, WORKING_FOLDER, workingIn } from './programs.js';
import type { FrozenGuardian, FrozenReshare } from './release-set.js';

const FOLDER = 'reshare';
const SCHEDULE_PASSPHRASE = 'four grey geese on the frozen pond';
/** Smaller than any copy. */
const MAX_FILE_BYTES = 2000;
const COPY_FAILURE = 'STORAGE_FILE_TOO_LARGE';

/** Writes the federation into the set in `out`. */
export async function freezeReshare(checkout: string, out: string, home: string): Promise<FrozenReshare> {
  const [world, webdav, limited] = [new World(), await startWebdav(), await startLimitedWebdav(MAX_FILE_BYTES)];
  const save = (path: string, content: string | Buffer): void => saveFile(out, join(FOLDER, path), content);
  try {
    const cli = new Cli(checkout, world.path('home'));
    const program = guardianOf(checkout);
    const choices = { program, environment: { WARDKEEP_TEST_PROGRAM: program }, preloads: [workingIn(world.folder)] };
    const nodes = [1, 2, 3].map((index) => addNode(world, index, choices, RESHARE_PORT));
    const [first, second, third] = nodes as [GuardianNode, GuardianNode, GuardianNode];
    for (const node of nodes) {
      await node.init();
      await node.start();
    }
    await holdCeremony(nodes, { policies: { trial: true }, home });
    const { code: invite } = await first.post('/admin/v1/invites', { uses: 1, expiresInSeconds: 86_400 });
    const owner = ownerNamed('Ibarra');
    await enrolOwner(cli, invite, owner, ['--state', cli.newPath()]);

    const stage = { checkout, save, webdav };
    const newerCopy = await restoreFromCopy(stage, third, cli);
    await startCopies(stage, first, 1, 'webdav');
    await setCopies(first, { storage: limited.form('1') });
    const problem = await waitFor('a copy to fail', async () => (await copiesOf(first)).problem);
    ok(Object.values(problem).includes(COPY_FAILURE), JSON.stringify(problem));
    const scheduled = world.path('scheduled');
    mkdirSync(scheduled);
    const schedule = {
      folder: `${WORKING_FOLDER}/scheduled`,
      everyHours: 24,
      keep: 3,
      passphrase: SCHEDULE_PASSPHRASE,
    };
    await put(second, 'share-file/schedule', { schedule });
    await waitFor('a scheduled file', () => readdirSync(scheduled).some((name) => name.endsWith('.wkshare')));

    const reshareId = await freezeAll(nodes, { reason: 'routine' });
    const { sheet, copies } = await copiesOf(third);
    await Promise.all(nodes.map((node) => node.stop()));
    saveFolder(out, join(FOLDER, 'scheduled'), scheduled);
    saveFolder(out, join(FOLDER, 'storage/3'), join(webdav.root, '3'));
    const storage = {
      kind: 'webdav',
      url: webdav.form('').url,
      sheet,
      copies: copies.map(({ name }) => name),
    } as const;
    const guardians = nodes.map(({ name, url, folder }, position): FrozenGuardian => {
      const index = position + 1;
      saveFolder(out, join(FOLDER, 'nodes', String(index)), folder);
      const plain = {
        index,
        name,
        url,
        engine: 'sqlite',
        keySource: 'file',
        unsealSecrets: [],
        sharePassphrase: null,
      } as const;
      return index === 3 ? { ...plain, storage } : plain;
    });
    const files = {
      copyFailure: { cause: COPY_FAILURE, at: problem.at },
      schedulePassphrase: SCHEDULE_PASSPHRASE,
      newerCopy,
    };
    return { folder: FOLDER, frozenAt: Date.now(), guardians, reshareId, invite, owner, ...files };
  } finally {
    await world.close();
    await Promise.all([webdav.stop(), limited.stop()]);
  }
}

/** Restores guardian 3 from its first copy, and has the new machine send one. @returns The former machine's second copy. */
async function restoreFromCopy(stage: CopyStage, node: GuardianNode, cli: Cli): Promise<string> {
  const sheet = cli.file(await startCopies(stage, node, 3, 'webdav'));
  const copy = cli.file(await stage.webdav.download('3', await waitForCopy(node)));
  const newer = await copyNow(node);
  await destroy([node]);
  const ports = ['--public-port', String(node.plan.publicPort), '--admin-port', '0'];
  await cli.run('guardian', 'restore', copy, '--sheet', sheet, '--dir', node.folder, '--url', node.url, ...ports);
  await node.start();
  await node.untilReady();
  await setCopies(node, { storage: stage.webdav.form('3') });
  await waitForCopy(node);
  return newer;
}
