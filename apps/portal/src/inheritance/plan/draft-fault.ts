import type { FederationView } from '@wardkeep/client/browser';
import { isMailAddress, normalizeIdentity } from '@wardkeep/protocol/internal';
import type { FamilyDraft, ReachDraft } from './family-draft.js';

/** Whether the address is valid or empty. */
export const isMailFit = ({ mail }: Pick<ReachDraft, 'mail'>): boolean =>
  mail.trim() === '' || isMailAddress(mail.trim());

/** Why a draft cannot be signed: no possible heir, a duplicate, too few guardians left to vote, or incomplete input. */
type DraftFault = 'nobody' | 'twice' | 'guardians' | 'mail' | 'unnamed';

interface Bounds {
  /** Number of executors named on another device. */
  readonly unreadableCount: number;
  readonly hasPhrase: boolean;
  readonly size: Pick<FederationView['size'], 'guardians' | 'approvalThreshold'>;
  /** Approvals that the owner requires; 0 for the federation's default. */
  readonly approvals: number;
  /** Milliseconds since 1970. */
  readonly now: number;
}

const hasTwins = (all: readonly unknown[]): boolean => new Set(all).size !== all.length;

export function faultOf(draft: FamilyDraft, bounds: Bounds): DraftFault | null {
  const { unreadableCount, hasPhrase, size, approvals, now } = bounds;
  const { executors, informed, owner } = draft;
  if (!hasPhrase && executors.length + unreadableCount === 0) return 'nobody';
  const voters = executors.flatMap(({ guardianIndex }) => guardianIndex ?? []);
  const people = executors.map(({ identity }) => normalizeIdentity(identity, now).canonical);
  if (hasTwins(voters) || hasTwins(people)) return 'twice';
  if (size.guardians - voters.length < Math.max(approvals, size.approvalThreshold)) return 'guardians';
  if (informed.some(({ name }) => name.trim() === '')) return 'unnamed';
  return [...executors, ...informed, owner].every(isMailFit) ? null : 'mail';
}
