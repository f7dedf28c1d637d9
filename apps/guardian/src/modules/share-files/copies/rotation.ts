// Which of a guardian's files in storage may go (docs/adr/copies.md).
import type { CopiesState, Copy } from './copies.repository.js';
import { parseCopyName } from './copy-name.js';

const DAY_MS = 86_400_000;
const KEPT = { newest: 2, days: 3, weeks: 4 };
/** Older generations go, so that an erased backup does not stay in them. */
const MAX_AGE_MS = 35 * DAY_MS;

/** The last copy of each of the latest periods that have one. Many copies in one day displace no other day's. */
function lastOfEach(copies: readonly Copy[], periodMs: number, periods: number): Copy[] {
  const starts = copies.map(({ at }) => Math.floor(at / periodMs));
  return copies.filter(({ at }, index) => starts.indexOf(Math.floor(at / periodMs)) === index).slice(0, periods);
}

function listKept(copies: readonly Copy[], newest: Copy, now: number): Copy[] {
  // The first copies after a reshare also hold the old shares. They go once a complete copy lacks those.
  const candidates = copies.filter(
    ({ epoch, oldestEpoch }) => epoch === newest.epoch && (!newest.isComplete || oldestEpoch === newest.oldestEpoch),
  );
  const recent = candidates.filter(({ at }) => now - at < MAX_AGE_MS);
  return [
    ...candidates.slice(0, KEPT.newest),
    ...candidates.filter(({ isComplete }) => isComplete).slice(0, 1),
    ...lastOfEach(recent, DAY_MS, KEPT.days),
    ...lastOfEach(recent, 7 * DAY_MS, KEPT.weeks),
  ];
}

/**
 * Files of another epoch are never surplus, because the other guardians may have no later ones. Nor are a former
 * machine's, which may hold shares that this machine lacks. Both go when their epoch's files are deleted,
 * unless they may be newer than the restored file.
 */
export function listSurplus({ copies, files }: Pick<CopiesState, 'copies' | 'files'>, now: number): string[] {
  const [newest] = copies;
  if (newest === undefined) return [];
  const kept = listKept(copies, newest, now);
  const sheetTag = parseCopyName(newest.name)?.sheetTag;
  return files.filter((name) => {
    const file = parseCopyName(name);
    if (file === null || kept.some((copy) => copy.name === name)) return false;
    // A file from before the node joined a federation holds no share.
    if (file.epoch === null) return true;
    if (file.epoch !== newest.epoch || file.generation !== newest.generation) return false;
    if (copies.some((copy) => copy.name === name)) return true;
    return newest.isComplete && (file.sheetTag !== sheetTag || now - file.at >= MAX_AGE_MS);
  });
}
