import { expect, it } from '@jest/globals';
import { decodeBase64url } from '@wardkeep/crypto/internal';
import { encodeInvite } from '@wardkeep/protocol/internal';
import { buildFederation, honestNodes, type NodeScript, problem, scriptedTransport } from '@wardkeep/testing';
import { checkInvite } from './check-invite.js';
import { deviceOf } from './epoch-transition.fixture.js';
import { memoryStore } from '../core/index.js';
import { join } from './join.js';

const federation = buildFederation({ guardians: 4 });
const ANSWERS: Record<string, NodeScript> = {
  open: { checkInvite: () => ({ status: 'open' }) },
  dead: { checkInvite: () => problem(403, 'INVITE_REVOKED') },
  old: { checkInvite: () => problem(404, 'NOT_FOUND') },
  down: {},
};

async function checkWith(answers: string): Promise<void> {
  const nodes = honestNodes(federation, (index) => ANSWERS[answers.split(' ')[index - 1]!]!);
  const device = deviceOf(memoryStore(), scriptedTransport(nodes));
  const invite = encodeInvite({
    federationId: decodeBase64url(federation.membership.federationId),
    epoch: 1,
    configHash: decodeBase64url(federation.config.id),
    guardianUrls: federation.guardians.map(({ url }) => url),
    enrolmentToken: new Uint8Array(16),
  });
  await join(device, invite);
  await checkInvite(device);
}

it.each(['dead dead dead dead', 'dead dead old down'])(
  'checkInvite refuses when guardians answer: %s',
  async (answers) => {
    await expect(checkWith(answers)).rejects.toMatchObject({ code: 'INVITE_REVOKED' });
  },
);

it.each(['dead old old old', 'old old old old', 'down down down down', 'dead dead dead open'])(
  'checkInvite leaves the decision to the enrolment when guardians answer: %s',
  async (answers) => {
    await expect(checkWith(answers)).resolves.toBeUndefined();
  },
);
