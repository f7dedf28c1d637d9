// @tier ci
import { beforeAll, describe, expect, it } from '@jest/globals';
import { cryptoReady, SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { buildFederation, federationResponseOf, honestNodes, problem, scriptedTransport } from '@wardkeep/testing';
import { openClaim } from '../claimant/open-claim.js';
import { deviceOf, inviteTo } from './epoch-transition.fixture.js';
import { memoryStore, openFederation, readState } from '../core/index.js';
import { join } from './join.js';
import { requireReadableNames } from './own-scripts.js';
import { enrol } from '../owner/enrol.js';
import { nameExecutors } from '../owner/name-executors.js';

const identity = { surname: 'थापा', givenNames: 'गीता', dateOfBirth: '1980-02-03' };
const REFUSED = { code: 'SCRIPT_NEEDS_UPGRADE' };

async function joinedTo(...releases: ('new' | 'old' | 'down')[]) {
  const built = buildFederation({ guardians: 3 });
  const device = deviceOf(memoryStore(), scriptedTransport(honestNodes(built)));
  await join(device, inviteTo(built));
  const respond = (index: number) => {
    const response = federationResponseOf(built, index);
    if (releases[index - 1] !== 'new') return releases[index - 1] === 'old' ? response : problem(404, 'NOT_FOUND');
    const features = releases.includes('old') ? [] : ['ownScripts'];
    return { ...response, features, node: { ...response.node, softwareVersion: '0.13.0' } };
  };
  return {
    ...device,
    transport: scriptedTransport(honestNodes(built, (index) => ({ federation: () => respond(index) }))),
  };
}

beforeAll(cryptoReady);

describe('a name in its own script', () => {
  it('is not stored for an owner or an heir while one guardian is of an earlier release', async () => {
    const device = await joinedTo('new', 'new', 'old');
    const secrets = [{ label: 'note', kind: 'note', bytes: SecretBytes.from(utf8('text')) }];
    await expect(enrol(device, { identity, memorable: 'the blue boat', secrets })).rejects.toMatchObject(REFUSED);
    await expect(nameExecutors(device, [{ identity }])).rejects.toMatchObject(REFUSED);
    expect((await readState(device)).enrolments).toEqual([]);
  });

  it('is accepted while one upgraded guardian is down, and reports the error of two', async () => {
    expect((await nameExecutors(await joinedTo('new', 'new', 'down'), [{ identity }])).named).toHaveLength(1);
    await expect(nameExecutors(await joinedTo('new', 'down', 'down'), [{ identity }])).rejects.toMatchObject({
      code: 'NOT_FOUND',
    });
  });

  it('is refused in a claim only if no quorum could read it', async () => {
    await expect(openClaim(await joinedTo('new', 'old', 'old'), { identity })).rejects.toMatchObject(REFUSED);
    const device = await joinedTo('new', 'old', 'down');
    await expect(
      requireReadableNames(device, await openFederation(device), [identity], 'quorum'),
    ).resolves.toBeUndefined();
  });
});
