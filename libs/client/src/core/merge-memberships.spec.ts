import { describe, expect, it } from '@jest/globals';
import { toMembershipRecord } from '@wardkeep/protocol/internal';
import { buildFederation } from '@wardkeep/testing';
import { verifiedMembership, verifiedMembershipInSteps } from './merge-memberships.js';

describe('the cache of verified memberships', () => {
  it('shares concurrent work, and keeps the result however many invalid records follow', async () => {
    const { membership } = buildFederation();
    const [record, id] = [toMembershipRecord(membership), membership.federationId];
    const [first, second] = await Promise.all([1, 2].map(() => verifiedMembershipInSteps(record, id)));
    expect(second).toBe(first);

    for (let spaces = 1; spaces <= 20; spaces++) {
      const invalid = { ...record, founding: `{${' '.repeat(spaces)}}` };
      await expect(verifiedMembershipInSteps(invalid, id)).rejects.toBeDefined();
    }
    expect(verifiedMembership(record, id)).toBe(first);
  });
});
