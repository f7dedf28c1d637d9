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

/** Why a draft cannot be signed: a duplicate, too few guardians left to vote or heirs to claim together, or incomplete input. */
type DraftFault = 'twice' | 'guardians' | 'together' | 'mail' | 'unnamed';

interface Bounds {
  readonly federation: Parameters<typeof fitToGuardians>[2];
  /** The standing conditions of the items that the draft changes. */
  readonly signed: readonly InheritancePolicy[];
  /** Number of heirs who stay named, although this device cannot read them. */
  readonly unreadableCount?: number;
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

export function faultOf(draft: FamilyDraft, bounds: Bounds): DraftFault | null {
  const { now, unreadableCount = 0 } = bounds;
  const { executors, informed, owner } = draft;
  const voters = executors.flatMap(({ guardianIndex }) => guardianIndex ?? []);
  const people = executors.map(({ identity }) => normalizeIdentity(identity, now).canonical);
  if (hasTwins(voters) || hasTwins(people)) return 'twice';
  if (!leavesEnough(voters, bounds)) return 'guardians';
  const named = executors.length + unreadableCount;
  if (named > 0 && named < draft.together) return 'together';
  if (informed.some(({ name }) => name.trim() === '')) return 'unnamed';
  return [...executors, ...informed, owner].every(isMailFit) ? null : 'mail';
}
