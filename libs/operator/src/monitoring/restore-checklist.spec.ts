import { describe, expect, it } from '@jest/globals';
import { FederationSize, parseGuardianIndex } from '@wardkeep/protocol/internal';
import type { GuardianState } from './recovery-outlook.js';
import { deriveRestoreChecklist, type RestoreFacts } from './restore-checklist.js';

const size = FederationSize.of(4, 3, 3);
const READY: GuardianState[] = ['ready', 'ready', 'ready', 'ready'];
const declared = { stage: 'reshare', waitingFor: [] } as const;
const copiedBy = (...indexes: number[]) => ({ stage: 'copy', copied: indexes.map(parseGuardianIndex) }) as const;

/** The open steps as guardian 1 sees them. */
function openSteps(states: GuardianState[], more: Partial<RestoreFacts> = {}) {
  const guardians = states.map((state, at) => ({ index: parseGuardianIndex(at + 1), state, notBefore: null }));
  const facts = { size, self: parseGuardianIndex(1), guardians, declared: null, hasStorage: null, dropping: null };
  return deriveRestoreChecklist({ ...facts, ...more })?.filter(({ isDone }) => !isDone) ?? null;
}
const idsOf = (...args: Parameters<typeof openSteps>) => openSteps(...args)?.map(({ id }) => id);

describe('after the loss of one node', () => {
  it('leads its guardian to her storage, and then ends', () => {
    expect(idsOf(['restored', 'ready', 'ready', 'ready'], { hasStorage: false })).toEqual(['acknowledge', 'storage']);
    expect(idsOf(READY, { hasStorage: false })).toEqual(['storage']);
    expect(openSteps(READY, { hasStorage: true })).toBeNull();
  });

  it('troubles the other guardians only if no owner can recover', () => {
    expect(openSteps(['ready', 'restored', 'ready', 'ready'])).toBeNull();
    expect(openSteps(['ready', 'restored', 'ready', 'away'])).toMatchObject([{ id: 'acknowledge', waitingFor: [2] }]);
  });
});

it('takes no outage for a restore', () => {
  expect(openSteps(['ready', 'away', 'away', 'unready'])).toBeNull();
});

describe('after a fire', () => {
  it('shows the first guardian the whole way, and how many must follow her', () => {
    const steps = openSteps(['restored', 'away', 'away', 'away'], { hasStorage: false })!;
    expect(steps.map(({ id }) => id)).toEqual(['return', 'acknowledge', 'restart-waits', 'storage', 'reshare', 'copy']);
    expect(steps[0]).toMatchObject({ waitingFor: [2, 3, 4], needed: 2 });
  });

  it('keeps a guardian who has done her part waiting for the others', () => {
    expect(openSteps(['ready', 'restored', 'restored', 'away'], { declared })![0]).toMatchObject({
      id: 'acknowledge',
      waitingFor: [2, 3],
    });
    expect(openSteps(['ready', 'paused', 'paused', 'away'], { declared })![0]).toEqual({
      id: 'restart-waits',
      isDone: false,
      waitingFor: [2, 3],
      needed: 2,
    });
  });

  it('names those who have yet to drop lost renewals', () => {
    expect(openSteps(READY, { dropping: [1] })).toMatchObject([{ waitingFor: [2, 3, 4], needed: 2 }]);
  });

  it('stays after a reshare that came before the waits were restarted', () => {
    const states: GuardianState[] = ['ready', 'paused', 'paused', 'paused'];
    expect(idsOf(states, { declared: copiedBy(1, 2, 3, 4) })).toEqual(['restart-waits']);
  });

  it('ends only once enough guardians to run again have a copy of the new keys', () => {
    expect(idsOf(READY, { declared })).toEqual(['reshare', 'copy']);
    expect(openSteps(READY, { declared: copiedBy(1, 4) })).toMatchObject([{ waitingFor: [2, 3], needed: 1 }]);
    expect(openSteps(READY, { declared: copiedBy(1, 2, 4) })).toBeNull();
  });
});
