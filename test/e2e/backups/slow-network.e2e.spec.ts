// @tier full
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { randomBytes } from 'node:crypto';
import { enrol, readState, recover, resumeEnrolment, type ProgressEvent } from '@wardkeep/client/internal';
import { SecretBytes } from '@wardkeep/crypto/internal';
import { ThrottledLink } from '../../faults/throttled-link.js';
import { claimAs, joinedDevice, newIdentity, untilReleasable } from '../support/claims/index.js';
import { RunningFederation } from '../harness/index.js';

const SIZE = 1024 * 1024;
const MEMORABLE = 'the blue boat at Arosa';
/** One copy takes four seconds on this line, which is longer than the timeout. */
const BITS_PER_SECOND = 2_000_000;
const patience = { timeoutMs: 3500, hedgeAfterMs: 300 };

describe('when a large backup is transferred over a slow connection', () => {
  const identity = newIdentity();
  const secret = randomBytes(SIZE);
  const line = new ThrottledLink(BITS_PER_SECOND);
  let federation: RunningFederation;
  beforeAll(async () => {
    federation = await RunningFederation.found({
      inProcess: true,
      guardians: 3,
      policies: { recoveryDelaySeconds: 1 },
    });
  });
  afterAll(async () => {
    await line.close();
    await federation?.close();
  });

  const throttledDevice = async (events: ProgressEvent[]) => {
    const device = await joinedDevice(federation);
    const onProgress = (event: ProgressEvent): void => void events.push(event);
    return { ...device, transport: line.transport(), patience: { ...device.patience, ...patience }, onProgress };
  };
  const sharesOf = (events: readonly ProgressEvent[]): number[] =>
    events.flatMap((event) => (event.state === 'transferring' ? [event.doneBytes / event.totalBytes] : []));

  it('enrols it, and does not repeat finished uploads after an interruption', async () => {
    const events: ProgressEvent[] = [];
    const device = await throttledDevice(events);
    const stop = new AbortController();
    let receipts = 0;
    const onProgress = (event: ProgressEvent): void => {
      if (event.step === 'stage' && event.state === 'answered' && ++receipts === 2) stop.abort(new Error('closed'));
    };
    const secrets = [{ label: 'archive', kind: 'file', bytes: SecretBytes.from(Uint8Array.from(secret)) }];
    const first = enrol({ ...device, signal: stop.signal, onProgress }, { identity, memorable: MEMORABLE, secrets });
    await expect(first).rejects.toThrow('closed');
    expect((await readState(device)).enrolments[0]?.receipts).toHaveLength(2);

    const second = await resumeEnrolment({ ...device, transport: federation.device().transport });
    expect(second).toMatchObject({ holders: [1, 2, 3], staged: [{ index: 3 }] });
    expect(sharesOf(events).at(-1)).toBe(1);
  });

  it('recovers it with one download, and reports the progress', async () => {
    const events: ProgressEvent[] = [];
    const claim = await claimAs(federation, identity, { device: await throttledDevice(events), approvedBy: [1, 2] });
    await untilReleasable(claim);
    const before = line.down.bytes;
    const { secrets } = await recover(claim.device, { memorable: MEMORABLE, afterwards: 'nothing' });
    expect(secret.equals(secrets[0]!.bytes.reveal())).toBe(true);
    // Encoding and padding make the payload larger than the secret.
    const payload = events.find((event) => event.state === 'transferring')?.totalBytes ?? 0;
    expect(line.down.bytes - before).toBeLessThan(1.1 * payload);
    const shares = sharesOf(events);
    expect(shares.length).toBeGreaterThan(10);
    expect(shares).toEqual(shares.toSorted((a, b) => a - b));
    expect(shares.at(-1)).toBe(1);
  });
});
