// @tier quick
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { enrol, nameExecutors, openClaim, recover } from '@wardkeep/client/internal';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { DEFAULT_INHERITANCE, EMPTY_PLAN } from '@wardkeep/protocol/internal';
import { RunningFederation } from '../harness/index.js';
import {
  approveHeirs,
  claimAs,
  matchHeirs,
  newIdentity,
  SharedTime,
  textOf,
  untilApproved,
  untilReleasable,
  untilMissing,
  untilReplicated,
} from '../support/claims/index.js';

const ALL = [1, 2, 3];
const DAY_MS = 86_400_000;
const SEED = 'legal winner thank year wave sausage worth useful legal winner thank yellow';
const MEMORABLE = 'the blue boat at Arosa';
const PHRASE = 'what we sang on the boat';

describe('a wallet seed with three guardians, each in its own process', () => {
  const [ada, bruno] = [newIdentity(), newIdentity()];
  let federation: RunningFederation;
  let time: SharedTime;
  let backupId: string;
  beforeAll(async () => {
    federation = await RunningFederation.found({ guardians: 3, policies: { recoveryDelaySeconds: DAY_MS / 1000 } });
    time = new SharedTime(federation);
  });
  afterAll(() => federation?.close());

  it('is enrolled with every guardian', async () => {
    const phone = await time.device();
    const { named, told } = await nameExecutors(phone, [{ identity: bruno }]);
    const enrolled = await enrol(phone, {
      identity: ada,
      memorable: MEMORABLE,
      secrets: [{ label: 'wallet', kind: 'bip39', bytes: SecretBytes.from(utf8(SEED)) }],
      inheritance: { phrase: PHRASE, policy: { ...DEFAULT_INHERITANCE, executors: named } },
      plan: { ...EMPTY_PLAN, executors: told },
    });
    ({ backupId } = enrolled);
    expect(enrolled.holders).toEqual(ALL);
  });

  it('is recovered on a new device, only after the delay and with her memorable information', async () => {
    const device = await time.device();
    const claim = await claimAs(federation, ada, { device, approvedBy: ALL });
    await untilApproved(federation, claim, ALL);
    await expect(recover(device, { memorable: MEMORABLE })).rejects.toMatchObject({ code: 'NOT_APPROVED' });
    await time.pass(DAY_MS);
    await untilReleasable(claim);
    await expect(recover(device, { memorable: PHRASE })).rejects.toMatchObject({ code: 'WRONG_MEMORABLE' });
    expect(textOf((await recover(device, { memorable: MEMORABLE })).secrets)).toBe(SEED);
  });

  it('is then inherited by her heir, only after the waiting period', async () => {
    await untilReplicated(federation);
    await time.pass(30 * DAY_MS);
    const device = await time.device();
    const { claimId } = await openClaim(device, { identity: ada, heir: { identity: bruno } });
    const diedOn = new Date(time.clock.now() - 7 * DAY_MS).toISOString().slice(0, 10);
    await approveHeirs(federation, [2, 3], { claimId, dead: ada, heir: bruno, diedOn });
    await matchHeirs(federation, [2, 3], claimId, [backupId]);
    await untilReplicated(federation);
    const { at } = await untilMissing(device, backupId, 'DELAY_NOT_OVER');
    await expect(recover(device, { memorable: PHRASE })).rejects.toMatchObject({ code: 'NOT_APPROVED' });
    await time.pass(at! - time.clock.now() + 60_000);
    await untilMissing(device, backupId, null);
    expect(textOf((await recover(device, { memorable: PHRASE })).secrets)).toBe(SEED);
  });
});
