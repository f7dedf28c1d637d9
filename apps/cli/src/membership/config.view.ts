import type { EpochFingerprint } from '@wardkeep/client/internal';
import type { ConfigView, TermsProposalView, WindingDownView } from '@wardkeep/operator';
import {
  enforcedPolicies,
  type FederationPolicies,
  FederationSize,
  findWaitWithoutPhrase,
} from '@wardkeep/protocol/internal';
import { formatDuration, formatTime } from '../terminal/time.js';
import { table } from '../terminal/table.js';
import { suiteLines } from './suite.view.js';

/** The full config, which every guardian must review before signing. */
export function configLines(config: ConfigView): string[] {
  const { guardians, recoverThreshold, approvalThreshold, policies } = config;
  const count = String(guardians.length);
  return [
    `${config.name}: ${count} guardians, epoch ${String(config.epoch)}`,
    `  Recovery threshold: ${String(recoverThreshold)} of ${count} shares. Approval threshold: ${String(approvalThreshold)} of ${count} guardians.`,
    ...policyLines(policies),
    ...suiteLines(config),
    '',
    ...table(
      guardians.map(({ index, name, contact, urls, self }) => [
        String(index),
        `${name}${self ? ' (this node)' : ''}`,
        urls.join(' '),
        contact,
      ]),
    ),
    '',
    ...fingerprintLines(config.fingerprint),
  ];
}

/** A warning for founders. Empty unless one corrupt guardian could exceed the guess limit. */
export function sizeAdviceLines({ guardians, recoverThreshold, approvalThreshold }: ConfigView): string[] {
  const size = FederationSize.of(guardians.length, recoverThreshold, approvalThreshold);
  if (size.maxGuesses(1, 1) === 1) return [];
  // One more approval also helps, unless it would leave no guardian to spare.
  const remedy =
    size.tolerableAbsences > 1
      ? `Four guardians (3-of-4) are recommended, or --approval-threshold ${String(approvalThreshold + 1)} with these guardians.`
      : 'Four guardians (3-of-4) are recommended.';
  return [
    '',
    `In ${size.toString()}, one corrupt guardian can double the guesses at an owner's memorable information.`,
    remedy,
    'To change the proposal, everyone who has signed it runs: wardkeep federation abandon --dir DIR',
  ];
}

export const TRIAL = 'TRIAL: waiting times may be only minutes. Do not store real secrets here.';

function policyLines(policies: FederationPolicies): string[] {
  const { recoveryDelaySeconds, inheritanceWaitingSeconds, openEnrolment, payloadBytes, trial } = policies;
  const longer = findWaitWithoutPhrase(policies);
  const exception = longer === null ? '' : ` (${formatDuration(longer)} for heirs who need no phrase)`;
  return [
    `  Waiting time after approval: ${formatDuration(recoveryDelaySeconds)}; inheritance: ${formatDuration(inheritanceWaitingSeconds)}${exception}.`,
    `  Enrolment: ${openEnrolment ? 'open to anyone' : 'with an invite'}; at most ${String(payloadBytes)} bytes per backup.`,
    ...(trial === true ? [`  ${TRIAL}`] : []),
  ];
}

/** The current terms, followed by the proposals. */
export function termsLines(config: ConfigView, proposals: readonly TermsProposalView[]): string[] {
  const needed = String(config.approvalThreshold);
  return [
    `Now: ${config.name}`,
    ...policyLines(config.policies),
    ...proposals.flatMap(({ number, name, policies, signedBy, isPossible }) => [
      '',
      `Proposal ${String(number)}, signed by guardian ${signedBy.join(', ')}; ${needed} are needed: ${name}`,
      ...policyLines(enforcedPolicies({ ...config.policies, ...policies })),
      ...(isPossible ? [] : ['  Too many guardians have signed another proposal with this number: propose it again.']),
    ]),
  ];
}

/** The twelve words, numbered for reading aloud. */
export function fingerprintLines(words: readonly string[]): string[] {
  const numbered = words.map((word, at) => `${String(at + 1)} ${word}`);
  return [
    'Fingerprint, to be read aloud among the guardians:',
    ...table([numbered.slice(0, 4), numbered.slice(4, 8), numbered.slice(8, 12)]),
  ];
}

/** Fingerprints of earlier epochs, as printed on older kits and letters. */
export function earlierFingerprintLines(earlier: readonly EpochFingerprint[]): string[] {
  if (earlier.length === 0) return [];
  return [
    'Older kits and letters of this federation show these words:',
    ...earlier.map(({ epoch, words }) => `  epoch ${String(epoch)}: ${words.join(' ')}`),
  ];
}

/** Empty if no guardian has declared a wind-down. */
export function windingDownLines(state: WindingDownView | null | undefined): string[] {
  if (state === null || state === undefined || state.declaredBy.length === 0) return [];
  const { declaredBy, needed, inForceSince } = state;
  const by = `declared by guardian ${declaredBy.join(', ')}`;
  if (inForceSince !== null) return [`Winding down since ${formatTime(inForceSince)}, ${by}: new owners cannot enrol.`];
  return [`Winding down is ${by}; ${String(needed)} guardians are needed.`];
}
