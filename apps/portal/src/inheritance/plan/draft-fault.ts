import {
  DEFAULT_INHERITANCE,
  fitToGuardians,
  type InheritancePolicy,
  isMailAddress,
  normalizeIdentity,
} from '@wardkeep/protocol/internal';
import type { FamilyDraft, ReachDraft } from './family-draft.js';

/** Whether the address is valid or empty. */
export const isMailFit = ({ mail }: Pick<ReachDraft, 'mail'>): boolean =>
  mail.trim() === '' || isMailAddress(mail.trim());

/** Why a draft cannot be signed: the last heir removed, a duplicate, too few guardians left to vote, or incomplete input. */
type DraftFault = 'lastHeir' | 'twice' | 'guardians' | 'mail' | 'unnamed';

interface Bounds {
  /** Number of executors named on another device. */
  readonly unreadableCount: number;
  readonly federation: Parameters<typeof fitToGuardians>[2];
  /** The standing conditions of the items that the draft changes. */
  readonly signed: readonly InheritancePolicy[];
  /** Milliseconds since 1970. */
  readonly now: number;
}

const hasTwins = (all: readonly unknown[]): boolean => new Set(all).size !== all.length;

/** Conditions signed for former guardians are valid, because the client fits them to the current ones. */
function leavesEnough(voters: readonly number[], { federation, signed }: Bounds): boolean {
  const executors = voters.map((guardianIndex) => ({ digest: '', guardianIndex }));
  const approvals = Math.max(0, ...signed.map((policy) => policy.approvals ?? 0));
  const fitted = fitToGuardians({ ...DEFAULT_INHERITANCE, executors, approvals }, signed, federation);
  const left = federation.guardians.length - fitted.executors.filter((each) => each.guardianIndex !== undefined).length;
  return left >= Math.max(fitted.approvals ?? 0, federation.size.approvalThreshold);
}

/**
 * Conditions that name nobody admit anyone with the secret phrase, so emptying the list would not remove its last
 * person. `previewBeneficiaryChange` refuses the same.
 *
 * @param remaining - how many people the new conditions name
 */
export const dropsLastHeir = (signed: readonly InheritancePolicy[], remaining: number): boolean =>
  remaining === 0 && signed.some(({ executors }) => executors.length > 0);

export function faultOf(draft: FamilyDraft, bounds: Bounds): DraftFault | null {
  const { unreadableCount, signed, now } = bounds;
  const { executors, informed, owner } = draft;
  if (dropsLastHeir(signed, executors.length + unreadableCount)) return 'lastHeir';
  const voters = executors.flatMap(({ guardianIndex }) => guardianIndex ?? []);
  const people = executors.map(({ identity }) => normalizeIdentity(identity, now).canonical);
  if (hasTwins(voters) || hasTwins(people)) return 'twice';
  if (!leavesEnough(voters, bounds)) return 'guardians';
  if (informed.some(({ name }) => name.trim() === '')) return 'unnamed';
  return [...executors, ...informed, owner].every(isMailFit) ? null : 'mail';
}
