// @tier ci
import { expect, it } from '@jest/globals';
import { cryptoReady } from '@wardkeep/crypto/internal';
import { buildFederation } from '@wardkeep/testing';
import { deviceOf } from '../federation/epoch-transition.fixture.js';
import { readState } from '../core/index.js';
import { openedClaim } from './opened-claim.fixture.js';
import { recover } from './recover.js';
import { sealFor } from './recovery/releasing-nodes.fixture.js';

it('opens a backup whose salt has no prefix with its Amharic full stop, at one guess for each try', async () => {
  await cryptoReady();
  const federation = buildFederation({ guardians: 5 });
  const { nodes, store } = await openedClaim({ federation, backup: await sealFor(federation, 'ሰማዩ ሰፊ ነው።') });
  const device = deviceOf(store, nodes.transport);
  await expect(recover(device, { memorable: 'ሰማዩ ሰፊ ነው' })).rejects.toMatchObject({ guessesLeft: 9 });
  await recover(device, { memorable: 'ሰማዩ ሰፊ ነው።', afterwards: 'nothing' });
  expect((await readState(device)).claims[0]?.attempts.map(({ status }) => status)).toEqual(['wrong', 'right']);
});
