import { randomBytes } from 'node:crypto';
import { clientContext, enrol, join, memoryStore, recover, type ClientContext } from '@wardkeep/client/internal';
import { SecretBytes } from '@wardkeep/crypto/internal';
import { LIMITS, maxSecretBytes } from '@wardkeep/protocol/internal';
import { claimAs, newIdentity, untilReleasable } from '../../e2e/support/claims/index.js';
import { RunningFederation } from '../../e2e/harness/index.js';
import { ThrottledLink } from '../../faults/throttled-link.js';
import { rowOf, type Row } from '../frame/row.js';
import type { Section } from '../frame/section.js';

const BITS_PER_SECOND = 1_000_000;
const MEMORABLE = 'the blue boat at Arosa';
const MEBIBYTE = 1024 * 1024;

/** Enrols and recovers the largest backup with five guardians over one line, with the client's default timeouts. */
export const slowLine: Section = {
  name: 'slow-line',
  async measure({ quick, say }) {
    const payloadBytes = quick ? MEBIBYTE : LIMITS.payloadBytes;
    const federation = await RunningFederation.found({ guardians: 5, policies: { recoveryDelaySeconds: 1 } });
    const line = new ThrottledLink(BITS_PER_SECOND);
    const newDevice = async (): Promise<ClientContext> => {
      const device = clientContext({ store: memoryStore(), transport: line.transport() });
      await join(device, federation.plainInvite());
      return device;
    };
    const compare = (name: string, copies: number, begun: number): Row => {
      const value = (8 * copies * payloadBytes) / BITS_PER_SECOND;
      const bare = { name: `${String(copies)} × the payload at 1 Mbit/s`, value, unit: 's' };
      return rowOf({ name, value: (performance.now() - begun) / 1000, unit: 's' }, bare, { atMost: 1.25 });
    };
    try {
      const identity = newIdentity();
      const secret = randomBytes(maxSecretBytes(payloadBytes));
      const secrets = [{ label: 'archive', kind: 'file', bytes: SecretBytes.from(Uint8Array.from(secret)) }];
      const owner = await newDevice();
      say('  enrolling');
      let begun = performance.now();
      await enrol(owner, { identity, memorable: MEMORABLE, secrets });
      const enrolment = compare('enrolment over a slow line', 5, begun);
      const claim = await claimAs(federation, identity, { device: await newDevice(), approvedBy: [1, 2, 3] });
      await untilReleasable(claim);
      say('  recovering');
      const before = line.down.bytes;
      begun = performance.now();
      const recovered = await recover(claim.device, { memorable: MEMORABLE, afterwards: 'nothing' });
      const recovery = compare('recovery over a slow line', 1, begun);
      if (!recovered.secrets.some(({ bytes }) => secret.equals(bytes.reveal()))) throw new Error('the secret differs');
      const downloaded = {
        name: 'downloaded in a recovery',
        value: (line.down.bytes - before) / MEBIBYTE,
        unit: 'MiB',
      };
      const payload = { name: 'the payload', value: payloadBytes / MEBIBYTE, unit: 'MiB' };
      return [enrolment, recovery, rowOf(downloaded, payload, { atMost: 1.1 })];
    } finally {
      await line.close();
      await federation.close();
    }
  },
};
