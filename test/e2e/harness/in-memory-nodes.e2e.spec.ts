// @tier full
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { checkUp, fetchTransport, join, veto, type GuardianTransport } from '@wardkeep/client/internal';
import { decodeBase64url } from '@wardkeep/crypto/internal';
import { encodeInvite } from '@wardkeep/protocol/internal';
import { buildFederation, inMemoryNodes } from '@wardkeep/testing';
import { claimAs, enrolPerson, untilKnown, type Person } from '../support/claims/index.js';
import { RunningFederation } from './index.js';

/** Members that our client does not need, and that in-memory nodes leave out. */
const OMITTED = new Set(['features', 'home', 'receipts']);

let real: RunningFederation;
beforeAll(async () => {
  real = await RunningFederation.found({ inProcess: true, guardians: 3 });
});
afterAll(() => real?.close());

/** What an owner's device sees of a federation: the members of each route's response, and her backup's health. */
async function observe(nodes: GuardianTransport, invite: string, claimOn: (owner: Person) => Promise<string>) {
  const members: Record<string, string[]> = {};
  const send: GuardianTransport['send'] = async (request) => {
    const response = await nodes.send(request);
    const names = Object.keys(response.body as object).filter((name) => !OMITTED.has(name));
    if (response.status === 200) members[request.path] = names.toSorted();
    return response;
  };
  const device = real.device({ transport: { send } });
  await join(device, invite);
  const owner = await enrolPerson(real, { device });
  const { isHeard, backups } = await checkUp(device);
  await veto(device, { claimId: await claimOn(owner), backupId: owner.backupId });
  return { members, isHeard, backups: backups.map(({ healthy, postQuantum }) => ({ healthy, postQuantum })) };
}

it('gets the same routes, members, signatures and suite from in-memory nodes as from real ones', async () => {
  const expected = await observe(fetchTransport(), real.plainInvite(), async ({ identity }) => {
    const { claimId } = await claimAs(real, identity);
    await untilKnown(real, claimId, [1, 2, 3]);
    return claimId;
  });
  expect(expected).toMatchObject({ isHeard: true, backups: [{ healthy: 3, postQuantum: 'from-start' }] });

  const played = buildFederation({ guardians: 3, now: Date.now() });
  const invite = encodeInvite({
    federationId: decodeBase64url(played.config.federationId),
    epoch: 1,
    configHash: decodeBase64url(played.config.id),
    guardianUrls: played.guardians.map(({ url }) => url),
  });
  expect(await observe(inMemoryNodes(played).transport, invite, async () => 'A'.repeat(43))).toEqual(expected);
});
