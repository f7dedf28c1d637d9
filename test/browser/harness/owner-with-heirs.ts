import { enrol } from '@wardkeep/client/internal';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { DEFAULT_INHERITANCE, type IdentityInput } from '@wardkeep/protocol/internal';
import type { Browser, Page } from 'playwright-core';
import { joinedDevice } from '../../e2e/support/claims/index.js';
import type { RunningFederation } from '../../e2e/harness/index.js';
import { importDeviceState } from './portal-steps.js';
import { Person } from './tab.js';

/** What the family of an {@link ownerWithHeirs} was given. */
export const EXECUTOR_PHRASE = 'seven green lamps over a quiet harbour';

/** Somebody whose family has a phrase, at home in a browser. Heirs wait for no time at all, as trial federations allow. */
export async function ownerWithHeirs(
  browser: Browser,
  federation: RunningFederation,
  identity: IdentityInput,
): Promise<{ readonly owner: Person; readonly page: Page }> {
  const device = await joinedDevice(federation);
  const secrets = [{ label: 'wallet', kind: 'note', bytes: SecretBytes.from(utf8('under the third stone')) }];
  const inheritance = { phrase: EXECUTOR_PHRASE, policy: { ...DEFAULT_INHERITANCE, waitingSeconds: 0 } };
  await enrol(device, { identity, memorable: 'the blue boat at Arosa', secrets, inheritance });
  const owner = await Person.with(browser);
  return { owner, page: await importDeviceState(owner, federation.home, device) };
}
