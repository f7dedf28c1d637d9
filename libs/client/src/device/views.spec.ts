import { describe, expect, it } from '@jest/globals';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { DEFAULT_INHERITANCE } from '@wardkeep/protocol/internal';
import { buildFederation, inMemoryNodes } from '@wardkeep/testing';
import { memoryStore } from '../core/index.js';
import { enrol } from '../owner/enrol.js';
import { join } from '../federation/join.js';
import { deviceOf, inviteTo } from '../federation/epoch-transition.fixture.js';
import { IDENTITY, MEMORABLE } from '../claimant/recovery/releasing-nodes.fixture.js';
import { deviceOverview } from './views.js';

describe('when a page reads the device overview', () => {
  const federation = buildFederation({ guardians: 3 });
  const device = deviceOf(memoryStore(), inMemoryNodes(federation).transport);
  const secrets = [{ label: 'wallet', kind: 'note', bytes: SecretBytes.from(utf8('a note')) }];
  const silenceSeconds = 90 * 86_400;
  const inheritance = { phrase: 'four lamps', policy: { ...DEFAULT_INHERITANCE, silenceSeconds } };

  it('distinguishes a will from a recoverable backup, and shows when the owner last signed', async () => {
    await join(device, inviteTo(federation));
    await enrol(device, { identity: IDENTITY, memorable: MEMORABLE, secrets });
    await enrol(device, { identity: IDENTITY, memorable: null, secrets, inheritance });
    const { backups } = await deviceOverview(device);
    expect(backups).toMatchObject([
      { heirs: null, isWill: false, heirsSince: null },
      { heirs: { unlock: 'phrase', silenceSeconds }, isWill: true, signedAt: backups[1]?.committedAt },
    ]);
  });
});
