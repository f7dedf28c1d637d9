/** The one order of all notices, for the start page, "My backups" and its rows (docs/adr/web-app.md). */

/** Someone else may have her secret, and can move her funds at any moment. */
const EXPOSED = ['opened', 'takenOver', 'handed', 'doubted'] as const;
/** A backup does not protect her as she thinks it does. */
const FAILING = [
  'deletedElsewhere',
  'replaced',
  'recoveryForgotten',
  'lost',
  'forgotten',
  'choose',
  'heirsBlocked',
  'atRisk',
  'needsKit',
] as const;

/** The states of an item that the owner must act on, gravest first. */
export const TROUBLES = [...EXPOSED, ...FAILING] as const;

/** Gravest first. */
const RANK = [
  ...EXPOSED,
  'mayBeOpened',
  // Someone is trying to get it, or may be trying unseen. She can still stop that.
  'recovery',
  'inheritance',
  'warned',
  'vetoPending',
  'overridden',
  'death',
  'unchecked',
  // It takes the place of an alarm, so she looks for it there.
  'stopped',
  // She does not know yet whether her backup is as she wants it.
  'pending',
  ...FAILING,
  // Nothing is wrong yet, but something is unfinished or may fail later.
  'ownClaim',
  'keysElsewhere',
  'unrestored',
  'unfinished',
  'windingDown',
  'attended',
  'noSpare',
  'noSender',
  'moved',
  // Good news.
  'finished',
] as const;

export type NoticeKind = (typeof RANK)[number];

/** Notices of one kind keep their order. */
export const gravestFirst = <Each extends { readonly kind: NoticeKind }>(notices: readonly Each[]): Each[] =>
  [...notices].sort((a, b) => RANK.indexOf(a.kind) - RANK.indexOf(b.kind));
