// The part of a release's fixtures with a large document that waits for its claim's admission, in every form that stores it.
import { join } from 'node:path';
import { clientContext, importState, memoryStore } from '@wardkeep/client/internal';
import { PortalUser } from './freeze-portal.js';
import { ownerNamed, type Stage, stateOf } from './freeze-stage.js';
import type { FrozenAttachment } from './release-set.js';

const PASSPHRASE = 'seven geese beside the northern gate';
/** A smaller document would stay inside the device state. */
const DOCUMENT = `%PDF-1.4\n${'A page of her passport\n'.repeat(3000)}%%EOF\n`;

export async function leaveAttachment(stage: Stage, invite: string): Promise<FrozenAttachment> {
  const { cli, save } = stage;
  const papers = ['--identity-file', cli.file(ownerNamed('Wanjiru').identity), '--evidence', cli.file(DOCUMENT)];
  const { claimId } = await cli.run('claim', 'open', invite, ...papers, ...stateOf(stage, 'attachment'));
  const folder = join(stage.devices, 'attachment');
  save('attachment/document.pdf', DOCUMENT);
  save('attachment/key-file.txt', String(await cli.callLibrary(folder, 'exportState', PASSPHRASE)));

  const plain = String(await cli.callLibrary(folder, 'exportPlainState', null));
  const store = memoryStore();
  await importState(clientContext({ store }), plain);
  save('attachment/store.json', (await store.load())!);

  const user = await PortalUser.open(stage.browser, stage.home);
  await user.goOffline();
  await user.importText(plain);
  save('browser/attachment.json', await user.close());
  return { claimId: String(claimId), passphrase: PASSPHRASE };
}
