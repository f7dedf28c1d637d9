import type { ConfigView, ReshareView } from '@wardkeep/operator';

/** Names of the guardians of the examples, from index 1. */
const NAMES = ['Ada', 'Bruno', 'Chen', 'Dora', 'Emil', 'Fay'];
const WORDS = 'abandon ability able about above absent absorb abstract absurd abuse access accident'.split(' ');

/** A config with these guardians and the usual thresholds; this node is the first of them. */
export function configWith(indexes: readonly number[], epoch: number): ConfigView {
  const majority = Math.floor(indexes.length / 2) + 1;
  return {
    configId: `config-${String(epoch)}`,
    federationId: 'federation',
    epoch,
    name: 'Valley',
    recoverThreshold: majority,
    approvalThreshold: majority,
    policies: { openEnrolment: false, recoveryDelaySeconds: 60, inheritanceWaitingSeconds: 60, payloadBytes: 1024 },
    guardians: indexes.map((index, at) => ({
      index,
      name: NAMES[index - 1] ?? '',
      contact: 'call',
      signingKey: '',
      sealingKey: '',
      softwareVersion: '0.1.0',
      urls: [`https://guardian-${String(index)}.example`],
      offersSuite2: true,
      self: at === 0,
    })),
    suite: 'wardkeep-2',
    fingerprint: WORDS,
  };
}

/** A reshare that Ada has just proposed: of five guardians Emil leaves, and Fay comes. */
export function reshareWith(changes: Partial<ReshareView> = {}): ReshareView {
  return {
    reshareId: 'A'.repeat(43),
    stage: 'proposed',
    reason: 'retirement',
    proposedBy: 1,
    proposedAt: 0,
    deadline: 86_400_000,
    successor: configWith([1, 2, 3, 4, 6], 2),
    leaving: [5],
    joining: [6],
    agreeing: [1],
    needed: 3,
    joined: [1],
    troubles: [],
    isCalledOff: false,
    dispute: null,
    settlements: [],
    isAgreed: true,
    dealt: 0,
    backups: 0,
    stopped: [],
    prepared: [],
    active: [],
    erased: [],
    maySettle: false,
    misconduct: [],
    agreedAt: null,
    question: null,
    switchesSuite: false,
    waits: [],
    ...changes,
  };
}
