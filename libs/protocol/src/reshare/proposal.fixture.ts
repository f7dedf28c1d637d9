/** Proposals of a reshare, and agreements to them, as guardians of the specs sign them. */
import { encodeBase64url, type SigningKey } from '@wardkeep/crypto/internal';
import {
  generationKey,
  guardianStatement,
  ISSUED_AT,
  successorText,
  type Federation,
  type Seats,
} from '../membership/members.fixture.js';
import { verifyGuardianStatement } from '../membership/guardian-statement.js';
import { signingBytes } from '../statements/envelope.js';
import type { ReshareAgreement } from './agreement.js';
import { RESHARE_MS, verifyReshareProposal, type ReshareProposal } from './proposal.js';

/** The first guardian proposes who is to sit where in the next epoch. */
export function proposalTo(before: Federation, seats: Seats): ReshareProposal {
  const { config, membership, indexes } = before;
  const [first] = indexes as [number];
  const fields = {
    configId: config.id,
    successor: successorText(before, seats, before.epoch + 1, { keys: [generationKey(config, first)] }),
    reason: 'more-guardians',
    deadline: ISSUED_AT + RESHARE_MS,
    keys: config.guardians.map(({ index, signingKey }) => ({ index, key: signingKey })),
  };
  return verifyReshareProposal(guardianStatement(config, first, 'reshare-proposal', fields), membership);
}

/** A guardian hands on signatures by some keys on the config that a proposal leads to. */
export function agreementTo(
  { id, successor }: ReshareProposal,
  { config, membership }: Federation,
  index: number,
  keys: readonly SigningKey[],
  reshareId: string = id,
): ReshareAgreement {
  const bytes = signingBytes(successor.statement.body);
  const signatures = keys.map((key) => {
    return { key: encodeBase64url(key.publicKey), signature: encodeBase64url(key.sign(bytes)) };
  });
  const text = guardianStatement(config, index, 'reshare-agreement', { reshareId, signatures });
  return verifyGuardianStatement(text, 'reshare-agreement', membership);
}
