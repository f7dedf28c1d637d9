// @tier ci
import { afterAll, expect, it } from '@jest/globals';
import { checkUp, previewRenewal, renew } from '@wardkeep/client/internal';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { enrolPerson } from '../support/claims/index.js';
import { RunningFederation, waitFor } from '../harness/index.js';
import { type Json, restoreElsewhere } from '../support/wardkeep.js';

let federation: RunningFederation;
afterAll(() => federation?.close());

it('an owner sees her backup lost after two of four nodes are restored without it, and a renewal saves it', async () => {
  federation = await RunningFederation.found({ inProcess: true, guardians: 4 });
  const burnt = [federation.at(3), federation.at(4)];
  for (const node of burnt) await restoreElsewhere(node, `${node.folder}-old`);
  const { device, backupId, identity, memorable, seed } = await enrolPerson(federation);
  const health = async () => (await checkUp(device)).backups[0]!;
  for (const node of burnt) await node.stop();
  expect((await health()).isLost).toBeUndefined();

  for (const node of burnt) {
    await node.restoreData(`${node.folder}-old`);
    await node.start();
  }
  const isAcknowledged = async () =>
    ((await burnt[0]!.get('/admin/v1/federation')) as Json).putBack.acknowledged.length === 2;
  await waitFor('the survivors to acknowledge a restored node', isAcknowledged);
  await burnt[0]!.post('/admin/v1/node/claim-instance', { formerDestroyed: true });
  for (const node of burnt) await node.untilReady();
  expect(await health()).toMatchObject({ healthy: 2, isLost: true });

  const secrets = [{ label: 'seed', kind: 'note', bytes: SecretBytes.from(utf8(seed)) }];
  const request = { backupId, identity, memorable, secrets };
  await renew(device, { ...request, consent: (await previewRenewal(device, request)).consent });
  expect(await health()).toMatchObject({ healthy: 4, isRecoverable: true });
});
