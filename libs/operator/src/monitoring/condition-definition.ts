/** What describes a health condition. */

/** `critical`: recoveries fail, or one more fault makes them fail. `warning`: act within days. */
export const CONDITION_SEVERITIES = ['critical', 'warning'] as const;
export type ConditionSeverity = (typeof CONDITION_SEVERITIES)[number];

export interface ConditionDefinition {
  readonly severity: ConditionSeverity;
  /** Whether the cause lies with this node alone, or can involve other guardians. */
  readonly scope: 'node' | 'federation';
  readonly summary: string;
  readonly remedy: string;
  /** The admin app's screen for the remedy; null if the remedy is on the machine. */
  readonly screen: string | null;
  /** How long the cause must last before the condition is raised. */
  readonly raiseAfterMinutes: number;
  /** How long the cause must be gone before the condition clears. */
  readonly clearAfterMinutes: number;
}
