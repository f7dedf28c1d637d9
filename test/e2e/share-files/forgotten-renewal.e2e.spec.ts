// @tier full
import { afterAll, expect, it } from '@jest/globals';
import { checkUp, checkWallets, previewRenewal, renew } from '@wardkeep/client/internal';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { enrolPerson } from '../support/claims/index.js';
import { forgetInFire } from '../support/forget-in-fire.js';
import { RunningFederation } from '../harness/index.js';

let federation: RunningFederation;
afterAll(() => federation?.close());

it('a check-up names the older version that opens after a fire has forgotten a renewal', async () => {
  federation = await RunningFederation.found({ inProcess: true, guardians: 3 });
  const { device, backupId, identity, memorable } = await enrolPerson(federation);
  const secrets = [{ label: 'will', kind: 'note', bytes: SecretBytes.from(utf8('all to Eva')) }];
  const request = { backupId, identity, memorable, secrets };
  await forgetInFire(federation, async () =>
    renew(device, { ...request, consent: (await previewRenewal(device, request)).consent }),
  );

  const loss = { isLost: true, olderVersion: 1 };
  expect((await checkUp(device)).backups).toMatchObject([{ backupVersion: 2, ...loss }]);
  expect(await checkWallets(device, [])).toContainEqual(expect.objectContaining({ type: 'unhealthy', ...loss }));
}, 300_000);
