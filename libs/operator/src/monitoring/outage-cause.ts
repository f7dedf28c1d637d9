/** The reasons for which a guardian can be unavailable. */

const OUTAGE_CAUSES = [
  ['SEALED', 'sealed'],
  ['DISK_FULL', 'diskFull'],
  ['DATABASE_READ_ONLY', 'database'],
  ['DATABASE_UNAVAILABLE', 'database'],
  ['NOT_ACTING', 'notReady'],
  ['PEER_CLOCK_SKEW', 'clock'],
  ['KEYS_OUTDATED', 'mismatch'],
  ['CARD_DIFFERS', 'mismatch'],
  ['VERSION_DIFFERS', 'mismatch'],
  ['NODE_EARLY_FORMAT', 'mismatch'],
] as const;
export type OutageCause = (typeof OUTAGE_CAUSES)[number][1] | 'unreachable';

/** Groups the error codes of a probe by what the guardian's operator has to do. */
export const outageCauseOf = (problem: string): OutageCause =>
  OUTAGE_CAUSES.find(([code]) => code === problem)?.[1] ?? 'unreachable';
