import { describe, expect, it } from '@jest/globals';
import type { BackupHealthResponse } from '@wardkeep/operator';
import { healthLines, repairLines } from './health.view.js';

const repair: BackupHealthResponse['repair'] = {
  stage: 'none',
  isAutomatic: false,
  automaticAt: null,
  waitingFor: [],
  agreedBy: [],
  problem: null,
};
const EMPTY: BackupHealthResponse = {
  isChecking: false,
  scrub: null,
  damaged: { backups: 0, evidence: 0 },
  incompleteRecords: 0,
  replication: null,
  uncompared: 0,
  repair,
};

describe('backup health in the terminal', () => {
  it('reports no health before the first comparison', () => {
    expect(healthLines(EMPTY)).toEqual([expect.stringContaining('have not been compared')]);
  });

  it('lists backups by number of holders, with uncounted guardians, losses and incomplete records', () => {
    const replication: BackupHealthResponse['replication'] = {
      comparedAt: 0,
      guardians: 5,
      recoverThreshold: 3,
      unknown: [{ index: 5, cause: 'refused' }],
      byHolders: [
        { holders: 3, backups: 7 },
        { holders: 1, backups: 1 },
      ],
      underReplicated: 8,
      repairable: 7,
      unrepairable: 1,
      lacking: [{ index: 2, backups: 7 }],
    };
    const scrub = { startedAt: 0, finishedAt: null, checked: 4, total: 8, found: 1 };
    const lines = healthLines({
      ...EMPTY,
      replication,
      scrub,
      incompleteRecords: 2,
      repair: { ...repair, stage: 'proposed' },
    });
    expect(lines.slice(1)).toEqual([
      '  3 of 5: 7 backups',
      '  1 of 5: 1 backup',
      'Guardian 5 is not counted: it rejected the request or is in another epoch.',
      'Guardian 2 lacks 7 backups.',
      expect.stringContaining('No refresh can repair 1 backup with fewer than 3'),
      'Scrub in progress: 4 of 8 checked, 1 found damaged.',
      expect.stringContaining('Incomplete records: 2.'),
      expect.stringContaining('wardkeep guardian repair'),
    ]);
  });

  it("reports a peer's request before this node has found the need", () => {
    expect(repairLines({ ...repair, agreedBy: [2] })).toEqual([
      expect.stringContaining('your consent to a refresh: guardian 2'),
    ]);
  });

  it('names the guardians that a refresh waits for', () => {
    expect(repairLines({ ...repair, stage: 'agreed', waitingFor: [2, 3] })).toEqual([
      expect.stringContaining('guardian 2, 3.'),
    ]);
  });
});
