/** The stages of a will under a recovery, most advanced first (docs/protocol/recovery.md). */
export const WILL_STATUSES = [
  'taken-over',
  'ready',
  'waiting',
  'needs-approvals',
  'needs-backup',
  'needs-meeting',
  'unsupported',
  'vetoed',
  'deleted',
  'expired',
] as const;

export type WillStatus = (typeof WILL_STATUSES)[number];
