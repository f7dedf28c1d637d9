/** What a guardian has entered to match backups that are locked by a name, and the request that it makes. */
import { type CaseBackup, type CaseView, findLookupGap } from '@wardkeep/operator';
import { isProtocolError, parseKitId, parsePaperCode } from '@wardkeep/protocol/internal';
import { currentVersions } from '../case-state.js';

export interface BackupByName extends CaseBackup {
  readonly byName: NonNullable<CaseBackup['byName']>;
}

export const isByName = (backup: CaseBackup): backup is BackupByName => backup.byName !== undefined;

/** Whether the case has backups, and nobody needs secret words for any of them. */
export const isAllByName = ({ backups }: Pick<CaseView, 'backups'>): boolean =>
  backups.length > 0 && backups.every(isByName);

/** One version of each backup that this guardian can match, or whose match rests on a number and would gain from another ground. */
export const awaitingMatch = ({ backups }: Pick<CaseView, 'backups'>): readonly BackupByName[] =>
  currentVersions({
    backups: backups.filter(({ byName }) => byName?.mayMatch === true || byName?.doubt === 'contact-only'),
  }).filter(isByName);

/** What a form offers as grounds. The kit is always among them. */
export interface GroundsOffer {
  readonly hasContact: boolean;
  /** The backups whose member a guardian may know. */
  readonly backups: readonly CaseBackup[];
  readonly asksLoss: boolean;
  /** Whether the node signs the approval even if a ground fits nothing. */
  readonly isUnanswered: boolean;
}

/** For backups that the guardian cannot see yet. */
export const UNSEEN_OFFER: GroundsOffer = { hasContact: true, backups: [], asksLoss: false, isUnanswered: false };

/**
 * @param provesName - whether the grounds stand in for a document about a former name. They may then fit any backup
 * @returns null if there is nothing to match
 */
export function groundsOffer(caseView: CaseView, provesName = false): GroundsOffer | null {
  if (findLookupGap(caseView) === 'unapproved') return { ...UNSEEN_OFFER, isUnanswered: true };
  const awaiting = awaitingMatch(caseView);
  if (awaiting.length === 0 && !provesName) return null;
  return {
    hasContact: provesName || awaiting.some(({ byName }) => byName.hasContact && byName.mayMatch),
    backups: provesName ? currentVersions(caseView) : awaiting,
    asksLoss: caseView.kind === 'recovery' && awaiting.length > 0,
    isUnanswered: false,
  };
}

export interface LossDraft {
  readonly answer: '' | 'kept' | 'lost';
  /** YYYY-MM-DD, or empty. */
  readonly day: string;
  /** Null until the answer has only one meaning. */
  readonly at: number | null;
}

export interface GroundsDraft {
  /** Null unless the guardian has ticked that ground. */
  readonly kit: string | null;
  readonly contact: string | null;
  /** Ids of the backups whose member she knows. */
  readonly member: readonly string[];
  readonly loss: LossDraft;
}

export const NO_GROUNDS: GroundsDraft = {
  kit: null,
  contact: null,
  member: [],
  loss: { answer: '', day: '', at: null },
};

export const hasGround = ({ kit, contact, member }: GroundsDraft): boolean =>
  kit !== null || contact !== null || member.length > 0;

/** @returns null if no ground is ticked */
export function matchRequestOf(draft: GroundsDraft) {
  if (!hasGround(draft)) return null;
  const { kit, contact, member, loss } = draft;
  const grounds = [
    ...(kit === null ? [] : [{ kind: 'kit', code: kit.trim() }]),
    ...(contact === null ? [] : [{ kind: 'contact', stated: contact.trim().normalize('NFC') }]),
    ...member.map((backupId) => ({ kind: 'member', backupId })),
  ];
  return { grounds, lostAt: loss.answer === 'lost' ? loss.at : null };
}

/** Whether a text is a kit's id, or the code of a kit that has one. */
export function hasKitId(text: string): boolean {
  try {
    return parseKitId(text) !== null || parsePaperCode(text).backupIds !== undefined;
  } catch (error) {
    if (isProtocolError(error)) return false;
    throw error;
  }
}

/** The parts that the ticked grounds need. */
export function partsOfGrounds(draft: GroundsDraft, asksLoss: boolean) {
  const { kit, contact, loss } = draft;
  const isLossKnown = loss.answer === 'kept' || (loss.answer === 'lost' && loss.at !== null);
  return {
    kit: kit === null || hasKitId(kit),
    statedContact: contact?.trim() !== '',
    loss: !asksLoss || !hasGround(draft) || isLossKnown,
  };
}

/** The ground that a request names as the proof of a name. The weakest comes last. */
export const strongestGround = ({ kit, member }: GroundsDraft) =>
  kit !== null ? 'kit' : member.length > 0 ? 'member' : 'contact';

/** Each node dates a version by its own clock, so a loss that followed one keeps this distance from it. */
const MARGIN_MS = 10 * 60_000;

/** One meaning of "on that day": the loss came after one version and before another. */
export interface LossChoice {
  readonly lostAt: number;
  readonly after: number | null;
  readonly before: number | null;
}

/**
 * Lists the moments that a day of loss can mean, earliest first. The day counts from its first moment, unless the owner still had
 * her phone when a version was saved that day. There is no choice for a day that has not begun.
 *
 * @param day - YYYY-MM-DD, in this browser's time zone
 * @param savedAt - when the versions were saved, in any order
 */
export function lossChoices(day: string, savedAt: readonly number[], now: number): LossChoice[] {
  const startsAt = new Date(`${day}T00:00`).getTime();
  if (Number.isNaN(startsAt) || startsAt < 0 || startsAt > now) return [];
  const endsAt = new Date(`${day}T24:00`).getTime();
  const later = [...new Set(savedAt)].filter((at) => at >= startsAt && at <= now).sort((a, b) => a - b);
  const thatDay = later.filter((at) => at < endsAt);
  return [
    { lostAt: startsAt, after: null, before: thatDay[0] ?? null },
    ...thatDay.map((after, index) => ({
      lostAt: after + Math.min(MARGIN_MS, Math.floor(((later[index + 1] ?? now) - after) / 2)),
      after,
      before: thatDay[index + 1] ?? null,
    })),
  ];
}

/** When the versions were saved that follow the earliest loss that a guardian has recorded. */
export function savedAfterLoss({ byName: { matches, savedAt } }: BackupByName): number[] {
  const losses = matches.flatMap(({ lostAt }) => lostAt ?? []);
  return savedAt.filter((at) => losses.some((lostAt) => at >= lostAt));
}
