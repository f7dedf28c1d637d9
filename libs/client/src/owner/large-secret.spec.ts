// @tier ci
import { beforeAll, describe, expect, it } from '@jest/globals';
import { SecretBytes } from '@wardkeep/crypto/internal';
import { buildFederation, drop, inMemoryNodes } from '@wardkeep/testing';
import { readState } from '../core/index.js';
import { CountingStore, PowerCut } from '../core/state/counting-store.fixture.js';
import { deviceOf, inviteTo } from '../federation/epoch-transition.fixture.js';
import { join } from '../federation/join.js';
import { dropEnrolment } from './drop-enrolment.js';
import { enrol } from './enrol.js';
import { resumeEnrolment } from './resume-enrolment.js';

const SIZE = 300_000;
const request = {
  identity: { surname: 'Müller', givenNames: 'Anna', dateOfBirth: '1980-02-03' },
  memorable: 'third oven',
  secrets: [{ label: 'archive', kind: 'file', bytes: SecretBytes.from(new Uint8Array(SIZE).fill(200)) }],
};

describe('when a large secret is enrolled', () => {
  const federation = buildFederation({ guardians: 3 });
  /** A device that has stored the enrolment, and has reached no guardian with it. */
  let pending: CountingStore;
  beforeAll(async () => {
    pending = new CountingStore();
    const { transport } = inMemoryNodes(federation);
    await join(deviceOf(pending, transport), inviteTo(federation));
    await expect(enrol(deviceOf(pending, transport, drop('/v1/enrolments/')), request)).rejects.toThrowCode(
      'TOO_FEW_GUARDIANS',
    );
  });

  it('writes the payload once, and never into the state', async () => {
    const store = pending.restarted();
    const { holders } = await resumeEnrolment(deviceOf(store, inMemoryNodes(federation).transport));
    expect(pending.attachedBytes).toBeLessThan(1.4 * SIZE);
    expect(Math.max(pending.longestText, store.longestText)).toBeLessThan(SIZE / 5);
    expect([holders, store.attachedBytes, store.files.size]).toEqual([[1, 2, 3], 0, 0]);
  });

  it('ends with the backup after a power cut at any write', async () => {
    const whole = Object.assign(pending.restarted(), { stepsLeft: 100 });
    await resumeEnrolment(deviceOf(whole, inMemoryNodes(federation).transport));
    for (let steps = 0; steps < 100 - whole.stepsLeft; steps++) {
      const { transport, guardians } = inMemoryNodes(federation);
      const cut = Object.assign(pending.restarted(), { stepsLeft: steps });
      await resumeEnrolment(deviceOf(cut, transport)).catch((error: unknown) => {
        if (!(error instanceof PowerCut) && cut.stepsLeft >= 0) throw error;
      });
      const store = cut.restarted();
      if ((await readState({ store })).enrolments.length > 0) await resumeEnrolment(deviceOf(store, transport));
      expect((await readState({ store })).backups).toHaveLength(1);
      expect([...guardians.values()].map(({ committed }) => committed.size)).toEqual([1, 1, 1]);
    }
  });

  it('tells her to start again if the payload is gone, and lets her', async () => {
    const store = pending.restarted();
    store.files.clear();
    const device = deviceOf(store, inMemoryNodes(federation).transport);
    await expect(resumeEnrolment(device)).rejects.toThrowCode('ENROLMENT_OUTDATED');
    await dropEnrolment(device, (await readState(device)).enrolments[0]!.backupId);
    expect((await readState(device)).enrolments).toEqual([]);
  });
});
