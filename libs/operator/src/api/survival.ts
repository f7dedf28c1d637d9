/** Admin API schemas for what would survive the loss of every node (docs/protocol/share-files.md). */
import * as z from 'zod';
import { COPY_CHANGES, indexField, LEAVING_STEPS, type ReadonlyView } from '@wardkeep/protocol/internal';

const time = z.int();

const guardianCopy = z.object({
  index: indexField,
  name: z.string(),
  /**
   * `unknown`: no report in the last day. `none`: no verified copy. `earlier`: only copies from before the last reshare.
   * `incomplete`: not known to hold every version of any date. `behind`: lacks a version that is over a day old.
   */
  state: z.enum(['unknown', 'none', 'earlier', 'incomplete', 'behind', 'current']),
  /** When its newest copy was made. */
  copiedAt: time.nullable(),
  /** A download among its copies, and when it was last shown to its node. */
  download: z.object({ at: time, checkedAt: time }).nullable(),
  isDrillOverdue: z.boolean(),
  /** When its rescue sheet or storage was last set. */
  changedAt: time.nullable(),
  /** The last change of each kind, the latest last. `other` if its report does not say what changed. */
  changes: z.array(z.object({ kind: z.enum([...COPY_CHANGES, 'other']), at: time })),
});

const survivalAnswer = z.object({
  hasBackups: z.boolean(),
  /** Everything saved before this time would survive. Null if too few reported copies combine. */
  before: time.nullable(),
  /** The epoch of the copies that combine. */
  epoch: z.int().nullable(),
  /** Up to this time the federation could also run again. */
  restorableBefore: time.nullable(),
  /** Whether only the emergency tools would open some of what survives. */
  needsEmergencyTools: z.boolean(),
  /** Whether this node holds a version that is over a day old and not known to survive. */
  isAtRisk: z.boolean(),
  /** Versions that reshares left behind. The answer excludes them. */
  leftBehind: z.int(),
  /** The number of copies that must combine. */
  needed: z.int(),
  guardians: z.array(guardianCopy),
});
export type SurvivalAnswer = ReadonlyView<z.infer<typeof survivalAnswer>>;

const oldFilesView = z.object({
  /** The current epoch. The files are of earlier ones. */
  epoch: z.int(),
  /** Paths of scheduled files. */
  local: z.array(z.string()),
  /** Names of copies in the storage. */
  remote: z.array(z.string()),
  /** Whether the admin is asked to delete them now. */
  isOffered: z.boolean(),
  isAfterTheft: z.boolean(),
  /** Names of the guardians that report no complete copy of the current epoch. */
  waitingFor: z.array(z.string()),
  /** What the current epoch's copies alone would allow after a fire. */
  afterwards: z.enum(['restorable', 'emergency-only', 'nothing']),
  /** Versions that only old files may still open. */
  leftBehind: z.int(),
});
export type OldFilesView = ReadonlyView<z.infer<typeof oldFilesView>>;

/** `name` is the path of a folder for SQLite, and for PostgreSQL a database on this node's server. */
const oldDatabase = z.object({ provider: z.enum(['sqlite', 'postgresql']), name: z.string() });
export type OldDatabase = z.infer<typeof oldDatabase>;

const newerFilesView = z.object({
  /** Identifies exactly these files, so that consent covers no other. */
  listId: z.string(),
  /** When the restored file was made; null if the node does not know, as after a database rollback. */
  restoredFileAt: time.nullable(),
  /** Paths of scheduled files. */
  local: z.array(z.string()),
  /** Names of copies in the storage. */
  remote: z.array(z.string()),
  /** Databases that a restore replaced. They keep the shares that the node has erased since. */
  databases: z.array(oldDatabase),
});
export type NewerFilesView = ReadonlyView<z.infer<typeof newerFilesView>>;

const trashView = z.object({
  /** Whether the node sees all that the storage keeps. If not, a copy that it removed may be in a trash or an earlier version. */
  isSeen: z.boolean(),
  /** Names of this guardian's copies that exist only as hidden versions. `oldFiles` and `newerFiles` include them. */
  hidden: z.array(z.string()),
  /** Those of them that the node has tried to delete. */
  undeleted: z.array(z.string()),
});
export type TrashView = ReadonlyView<z.infer<typeof trashView>>;

/** GET /admin/v1/survival. */
export const survivalResponse = z.object({
  checkedAt: time,
  /** Null unless this machine acts for a current guardian. */
  answer: survivalAnswer.nullable(),
  /** Null if the node knows of none besides `newerFiles`. */
  oldFiles: oldFilesView.nullable(),
  /** Files that a former machine may have made after the restored one. No clean-up deletes them. */
  newerFiles: newerFilesView.nullable(),
  /** What the storage keeps of deleted copies. Null without storage. */
  trash: trashView.nullable(),
  /** What to do with a node that has left. */
  leaving: z.object({ step: z.enum(LEAVING_STEPS), until: time }).nullable(),
  /** This node's Node.js, if it is past its end of life. */
  endedRuntime: z.object({ version: z.string(), endedAt: time }).nullable(),
  /** A newer release that another guardian reports. */
  newerRelease: z.string().nullable(),
});
export type SurvivalResponse = ReadonlyView<z.infer<typeof survivalResponse>>;

/** POST /admin/v1/survival/delete-old-files. */
export const deleteOldFilesRequest = z.strictObject({
  /** As shown in `oldFiles`. */
  epoch: z.int().min(1),
  /** Needed unless `afterwards` is `restorable` and nothing was left behind. */
  acceptsRisk: z.boolean(),
});
export type DeleteOldFilesRequest = z.infer<typeof deleteOldFilesRequest>;

/** POST /admin/v1/survival/delete-newer-files. */
export const deleteNewerFilesRequest = z.strictObject({
  /** As shown in `newerFiles`. */
  listId: z.string().min(1).max(64),
});
export type DeleteNewerFilesRequest = z.infer<typeof deleteNewerFilesRequest>;
