// @tier ci
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import {
  checkUp,
  enrol,
  fetchTransport,
  joinClaim,
  nameExecutors,
  openClaim,
  readState,
  recover,
  veto,
  type ClientContext,
} from '@wardkeep/client/internal';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { DEFAULT_INHERITANCE, EMPTY_PLAN, type BackupId } from '@wardkeep/protocol/internal';
import '@wardkeep/testing';
import { findSecrets, type Place } from '../../faults/secret-scan.js';
import {
  approveHeirs,
  findCase,
  joinedDevice,
  matchHeirs,
  newIdentity,
  SharedTime,
  textOf,
  untilMissing,
  untilReplicated,
} from '../support/claims/index.js';
import { RunningFederation, waitFor } from '../harness/index.js';

const ALL = [1, 2, 3];
const DAY = 86_400_000;
const WILL = 'The house goes to Clara.';
const SEED = 'legal winner thank year wave sausage worth useful legal winner thank yellow';
const PHRASE = 'what we sang on the boat';

describe('when heirs claim a will and a wallet', () => {
  const [ada, bruno, clara] = [newIdentity(), newIdentity(), newIdentity()];
  let federation: RunningFederation;
  let time: SharedTime;
  let phone: ClientContext;
  let will: BackupId;
  let wallet: BackupId;
  beforeAll(async () => {
    federation = await RunningFederation.found({ guardians: 3 });
    time = new SharedTime(federation);
    phone = await time.device();
    const { named, told } = await nameExecutors(phone, [{ identity: bruno }, { identity: clara }]);
    const policy = { ...DEFAULT_INHERITANCE, executors: named };
    const plan = { ...EMPTY_PLAN, executors: told, instruction: 'Call my sister first' };
    const secretOf = (text: string) => [{ label: 'left', kind: 'file', bytes: SecretBytes.from(utf8(text)) }];
    ({ backupId: will } = await enrol(phone, {
      identity: ada,
      memorable: null,
      secrets: secretOf(WILL),
      inheritance: { phrase: null, policy: { ...policy, together: 2 } },
      plan,
    }));
    ({ backupId: wallet } = await enrol(phone, {
      identity: ada,
      memorable: 'the blue boat at Arosa',
      secrets: secretOf(SEED),
      inheritance: { phrase: PHRASE, policy },
      plan,
    }));
  });
  afterAll(() => federation?.close());

  it('releases nothing once the living owner vetoes the claim on a backup', async () => {
    const thief = await time.device();
    const { claimId } = await openClaim(thief, { identity: ada, heir: { identity: bruno } });
    await expect(recover(thief, {})).rejects.toMatchObject({ code: 'NOT_APPROVED' });
    await approveHeirs(federation, [1, 2], { claimId, dead: ada, heir: bruno });
    await matchHeirs(federation, [1, 2], claimId, [wallet]);
    await untilReplicated(federation);
    const { at } = await untilMissing(thief, wallet, 'DELAY_NOT_OVER');
    // Nothing has reached the owner: instead of 30 days they wait for 60.
    expect(Math.round(((at ?? 0) - time.clock.now()) / DAY)).toBe(60);
    const { claims } = await checkUp(phone);
    expect(claims).toContainEqual(expect.objectContaining({ claimId, backupId: wallet }));
    await veto(phone, { claimId, backupId: wallet });
    await untilReplicated(federation);
    await untilMissing(thief, wallet, 'CLAIM_VETOED');
    await time.pass(61 * DAY);
    await expect(recover(thief, { backup: wallet, memorable: PHRASE })).rejects.toMatchObject({
      code: expect.stringMatching(/^(NOT_APPROVED|CLAIM_CLOSED)$/),
    });
  });

  it('releases both backups byte for byte once the second heir joins, but never the owner key', async () => {
    const received: Place[] = [];
    const transport = fetchTransport(async (...request) => {
      const response = await fetch(...request);
      received.push({ name: 'an answer', bytes: Buffer.from(await response.clone().arrayBuffer()) });
      return response;
    });
    const laptop = await joinedDevice(federation, { clock: time.clock, transport });
    const { claimId } = await openClaim(laptop, { identity: ada, heir: { identity: bruno } });
    await approveHeirs(federation, [2, 3], { claimId, dead: ada, heir: bruno });
    await matchHeirs(federation, [2, 3], claimId, [will, wallet]);
    expect(await untilMissing(laptop, will, 'JOINS_TOO_FEW')).toMatchObject({ joined: 1, together: 2 });
    await joinClaim(await time.device(), { claim: claimId, identity: clara });
    await waitFor('all guardians to know who has joined', async () => {
      const cases = await Promise.all(ALL.map((index) => findCase(federation, index, claimId)));
      return cases.every((found) => found?.heirs.joins.length === 1);
    });
    await matchHeirs(federation, [2, 3], claimId, [will, wallet]);
    await untilReplicated(federation);
    const { at } = await untilMissing(laptop, will, 'DELAY_NOT_OVER');
    const early = recover(laptop, { backup: will });
    await expect(early).rejects.toMatchObject({ code: 'NOT_APPROVED', standing: { heirs: expect.anything() } });
    await time.pass((at ?? 0) - time.clock.now() + 1000);
    for (const backupId of [will, wallet]) await untilMissing(laptop, backupId, null);

    await expect(recover(laptop, { backup: wallet })).rejects.toMatchObject({ code: 'MEMORABLE_MISSING' });
    const left = await recover(laptop, { backup: will });
    const seed = await recover(laptop, { backup: wallet, memorable: PHRASE });
    expect([textOf(left.secrets), textOf(seed.secrets)]).toEqual([WILL, SEED]);
    expect([left.ownership, seed.ownership]).toEqual([{ status: 'unchanged' }, { status: 'unchanged' }]);

    const { owners } = await readState(phone);
    const keys = owners.map((owner) => ({ name: 'owner key', value: owner.seed.reveal() }));
    const keptBy = async (name: string, device: ClientContext) => {
      return { name, bytes: Buffer.from((await device.store.load()) ?? '') };
    };
    expect(keys).not.toEqual([]);
    expect(received.length).toBeGreaterThan(20);
    expect(findSecrets([await keptBy('phone', phone)], keys)).not.toEqual([]);
    expect(findSecrets([await keptBy('laptop', laptop), ...received], keys)).toEqual([]);
  });
});
