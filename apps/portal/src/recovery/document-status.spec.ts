import { describe, expect, it } from '@jest/globals';
import type { EvidenceReport } from '@wardkeep/client/internal';
import { documentsStatus } from './document-status.js';

describe("the status of a claim's documents", () => {
  it.each([
    ['none', [], []],
    ['none', [1, 2], []],
    ['waiting', [], [[]]],
    ['sending', [1], [[]]],
    ['sending', [1], [[1, 2], []]],
    ['sent', [1], [[1, 2], [2]]],
  ])('is %s when admitted by %j and held by %j', (status, admittedBy, holders) => {
    const report = { admittedBy, documents: holders.map((heldBy) => ({ heldBy })) } as unknown as EvidenceReport;
    expect(documentsStatus(report)).toBe(status);
  });
});
