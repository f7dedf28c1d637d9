import {
  type BackupHealthResponse,
  CONDITION_IDS,
  type ConditionId,
  type ConditionsResponse,
  type ConditionView,
  OUTAGE_CONDITION_IDS,
  type RestoreStepId,
} from '@wardkeep/operator';

const REPAIR_IDS: readonly ConditionId[] = ['damaged-backups', 'under-replicated-backups'];
const RANKS = { critical: 0, warning: 2, clearing: 6 } as const;

/** Conditions that have one cause and one next action. */
export interface Problem {
  readonly kind: 'outage' | 'repair' | ConditionId;
  /** The most severe first. Empty for a repair that only other guardians have reported. */
  readonly conditions: readonly ConditionView[];
  readonly state: keyof typeof RANKS;
  /** Whether it is too recent for an alert. */
  readonly isPending: boolean;
}

function kindOf({ id }: ConditionView): Problem['kind'] {
  if (OUTAGE_CONDITION_IDS.includes(id)) return 'outage';
  return REPAIR_IDS.includes(id) ? 'repair' : id;
}

/** The problems that end with a step of the checklist after a restore. */
const SOLVED_BY: Readonly<Record<RestoreStepId, readonly Problem['kind'][]>> = {
  return: ['outage'],
  acknowledge: ['outage'],
  'restart-waits': ['releases-paused'],
  storage: ['copies-failing'],
  'drop-renewals': ['renewals-lost'],
  reshare: ['outage', 'stalled-reshare', 'no-spare'],
  copy: ['stale-share-file', 'fire-risk'],
};

/** Whether an open step deals with a problem, so that Health need not list it a second time. */
export const isOnChecklist = (
  kind: Problem['kind'],
  steps: readonly { readonly id: RestoreStepId; readonly isDone: boolean }[],
): boolean => steps.some(({ id, isDone }) => !isDone && SOLVED_BY[id].includes(kind));

/** Whether the operator has done their part. */
export const isRepairAgreed = (repair?: BackupHealthResponse['repair']): boolean =>
  repair?.stage === 'agreed' || repair?.stage === 'running';

/** Whether this node proposes a repair, or another guardian waits for its consent. */
const isRepairOpen = ({ stage, agreedBy }: BackupHealthResponse['repair']): boolean =>
  stage !== 'none' || agreedBy.length > 0;

/**
 * Lists what is wrong, with the problem to act on first.
 *
 * @param missing - Backups that most other guardians hold and this node lacks.
 */
export function listProblems(
  { raised, pending }: Pick<ConditionsResponse, 'raised' | 'pending'>,
  repair?: BackupHealthResponse['repair'],
  missing = 0,
): Problem[] {
  const all = CONDITION_IDS.flatMap((id) => [...raised, ...pending].filter((each) => each.id === id));
  const needsRepair = missing > 0 || (repair !== undefined && isRepairOpen(repair));
  const kinds = new Set(all.map(kindOf));
  if (needsRepair) kinds.add('repair');
  const problems = [...kinds].map((kind): Problem => {
    const own = all.filter((each) => kindOf(each) === kind);
    const conditions = own.filter(({ isClearing }) => !isClearing);
    const isOpen = kind === 'repair' && needsRepair;
    if (conditions.length === 0 && !isOpen) return { kind, conditions: own, state: 'clearing', isPending: false };
    const isPending = !isOpen && conditions.every((each) => pending.includes(each));
    return { kind, conditions, state: conditions[0]?.severity ?? 'warning', isPending };
  });
  const rankOf = ({ kind, state, conditions: [first] }: Problem): number => {
    if (kind === 'repair' && isRepairAgreed(repair)) return RANKS.clearing - 1;
    // A shortage of guardians that this node causes comes after the reason for it.
    return RANKS[state] + Number(kind === 'outage' && first?.guardians.length === 0);
  };
  return problems.toSorted((a, b) => rankOf(a) - rankOf(b));
}
