import { describe, expect, it } from '@jest/globals';
import type { BackupId } from '@wardkeep/protocol/internal';
import { orderSteps, type StepKind } from './choose-step.js';

const DAY = 86_400_000;
const backupId = 'wallet' as BackupId;
const due = { push: true, keyFile: true, mail: { backupId }, moved: false, rehearsal: undefined };
const kindsAt = (now: number, postponed: Partial<Record<StepKind, number>>) =>
  orderSteps(due, (kind) => postponed[kind] ?? null, now).map(({ kind }) => kind);

describe('orderSteps', () => {
  it('lists only the steps that are due, the most important first', () => {
    expect(orderSteps(due, () => null, DAY)).toEqual([
      { kind: 'mail', backupId },
      { kind: 'keyFile' },
      { kind: 'push' },
    ]);
  });

  it('moves postponed steps to the end, the latest last', () => {
    expect(kindsAt(3 * DAY, { mail: 2 * DAY, keyFile: DAY })).toEqual(['push', 'keyFile', 'mail']);
  });

  it('brings a postponed step back after 30 days', () => {
    expect([31 * DAY - 1, 31 * DAY].map((now) => kindsAt(now, { mail: DAY })[0])).toEqual(['keyFile', 'mail']);
  });
});
