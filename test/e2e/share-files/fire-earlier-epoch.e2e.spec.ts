// @tier full
/** All three nodes burn, and only the third has a share file from after the last reshare. */
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { checkUp, findFederation, inviteVia, join, recover } from '@wardkeep/client/internal';
import {
  approveOn,
  claimAs,
  enrolPerson,
  failureOf,
  type Person,
  SharedTime,
  textOf,
  untilReleasable,
} from '../support/claims/index.js';
import { destroy, findPeer, rebuild, reunite, saveShareFile, statusOf } from '../support/fire.js';
import { agreeAll, type GuardianNode, RunningFederation, startNewcomers, untilStage } from '../harness/index.js';
import { mustSucceed, wardkeep, wardkeepText } from '../support/wardkeep.js';

let federation: RunningFederation;
let time: SharedTime;
let [ada, ben, cy] = [] as unknown as [GuardianNode, GuardianNode, GuardianNode];
let earlier: (readonly string[])[];
/** Only the device of `current` has seen the lost reshare. */
let owners: Record<'idle' | 'current', Person>;
const kits = { earlier: '', later: '', deadUrl: '' };

const reshare = async () =>
  untilStage(federation.nodes, await agreeAll(federation.nodes, { reason: 'routine' }), 'done');
const newDevice = () => federation.device({ clock: time.clock });

beforeAll(async () => {
  federation = await RunningFederation.found({ inProcess: true, guardians: 3, policies: { recoveryDelaySeconds: 0 } });
  time = new SharedTime(federation);
  [ada, ben, cy] = [federation.at(1), federation.at(2), federation.at(3)];
  const enrol = async () => enrolPerson(federation, { device: await time.device() });
  owners = { idle: await enrol(), current: await enrol() };
  earlier = await Promise.all(federation.nodes.map(saveShareFile));
  await reshare();
  await checkUp(owners.current.device);
  Object.assign(kits, {
    earlier: federation.plainInvite(),
    later: (await federation.createInvite()).code,
    deadUrl: ben.url,
  });
  const later = await saveShareFile(cy);
  await destroy(federation.nodes);
  await Promise.all([rebuild(ada, earlier[0]!), rebuild(ben, earlier[1]!), rebuild(cy, later)]);
});
afterAll(() => federation?.close());

it('refuses a declaration until a peer is found, and says how to find one', async () => {
  const { json } = await wardkeep(['guardian', 'claim-instance', '--former-destroyed', '--dir', ada.folder]);
  expect(json.code).toBe('NOT_CAUGHT_UP');
  expect((await wardkeepText(['guardian', 'status', '--dir', ada.folder])).stdout).toContain('guardian find-peer URL');
});

it('saves no address that is dead, its own, unsigned, or outside the federation', async () => {
  const [stranger] = (await startNewcomers(federation.world, ['Stranger'])).nodes;
  const foreign = await RunningFederation.found({ guardians: 3 }, federation.world);
  const codeAt = async (url: string) => (await wardkeep(['guardian', 'find-peer', url, '--dir', ada.folder])).json.code;
  expect(await codeAt(kits.deadUrl)).toBe('ADDRESS_UNREACHABLE');
  for (const url of [ada.url, ben.url.replace('127.0.0.1', 'localhost'), stranger!.url, foreign.at(2).url])
    expect(await codeAt(url)).toBe('ADDRESS_NOT_OF_PEER');
  expect((await statusOf(ada)).peers[0].urls).toEqual([kits.deadUrl]);
  await destroy([stranger!, ...foreign.nodes]);
});

it('says whose file is older, and keeps nodes of different epochs apart', async () => {
  expect(await findPeer(ada, cy)).toMatchObject({ name: 'Guardian 3', outcome: 'peer-is-newer' });
  expect(await findPeer(cy, ada)).toMatchObject({ name: 'Guardian 1', outcome: 'peer-is-older' });
  for (const node of [ada, cy])
    expect((await statusOf(node)).peers).toMatchObject([{ reachable: false }, { reachable: false }]);
});

it('runs again from the earlier files, and refuses a device or kit of the lost epoch', async () => {
  await destroy([cy]);
  await rebuild(cy, earlier[2]!);
  await reunite(federation.nodes);
  // Printed instructions may have the former name of `restart-all-waits`.
  for (const { folder } of federation.nodes) await mustSucceed('guardian', 'restart-all-waits', '--dir', folder);
  const outcomes = async () => [
    await failureOf(join(owners.current.device, inviteVia(kits.earlier, ada.url))),
    await failureOf(join(newDevice(), inviteVia(kits.later, ada.url))),
  ];
  expect(await outcomes()).toEqual(['ProtocolError EPOCH_STALE', 'ProtocolError EPOCH_STALE']);
  await reshare();
  expect(await outcomes()).toEqual(['FederationSplitError FEDERATION_SPLIT', 'ProtocolError WRONG_CONFIG']);
});

it('still serves a device that never saw the lost epoch', async () => {
  await join(owners.idle.device, inviteVia(kits.earlier, ada.url));
  expect((await checkUp(owners.idle.device)).backups).toMatchObject([{ healthy: 3 }]);
});

it('lets the other owner recover on a new device, with an address alone', async () => {
  const device = newDevice();
  await join(device, (await findFederation(device, ada.url)).invite);
  const claim = await claimAs(federation, owners.current.identity, { device });
  await approveOn(federation.nodes, claim, owners.current.identity);
  await time.pass(8 * 86_400_000);
  await untilReleasable(claim);
  expect(textOf((await recover(device, owners.current)).secrets)).toBe(owners.current.seed);
});
