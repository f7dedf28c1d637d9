import { Injectable } from '@nestjs/common';
import {
  type CourseRecord,
  type FreezeRecord,
  isProtocolError,
  type ReshareRecord,
  requireCompleteCourse,
  type StatementId,
  parseGuardianIndex,
  statementIdField,
} from '@wardkeep/protocol/internal';
import { ReshareContentService } from '../state/reshare-content.service.js';

/** Ids per page of a freeze list. A page must fit into one peer response. */
const PAGE = 50_000;

/** Encodes a freeze list as pages. */
export function pagesOf(manifestIds: readonly string[]): readonly string[] {
  const starts = Array.from({ length: Math.ceil(manifestIds.length / PAGE) }, (_, at) => at * PAGE);
  return starts.map((start) => manifestIds.slice(start, start + PAGE).join('\n'));
}

/** Verifies a course (a reshare's proposed outcome) against the backups that guardians listed when they froze. */
@Injectable()
export class CourseService {
  constructor(private readonly contents: ReshareContentService) {}

  /**
   * @returns The versions that a guardian had committed when it froze. Null while no peer supplies the list, and for a
   *   malformed list, so that its freeze does not count.
   */
  async committedOf(
    { id: reshareId, freezes, membership }: ReshareRecord,
    freeze: FreezeRecord,
  ): Promise<readonly StatementId[] | null> {
    const others = [...freezes.values()].map(({ index }) => index).filter((index) => index !== freeze.index);
    const rest = membership.current.guardians
      .map(({ index }) => index)
      .filter((index) => !others.includes(parseGuardianIndex(index)));
    const found: StatementId[] = [];
    for (const page of freeze.pages) {
      const text = await this.contents.obtain(reshareId, page, [freeze.index, ...others, ...rest]);
      if (text === null) return null;
      for (const line of text.split('\n')) {
        const id = statementIdField.safeParse(line);
        if (!id.success) return null;
        found.push(id.data);
      }
    }
    return found;
  }

  /**
   * Checks that a course accounts for every backup in its freezes.
   *
   * @returns The sorted manifest ids that move to the next epoch. Null while a list is unavailable, and for an invalid
   *   course, which leads to an abort.
   */
  async verify(record: ReshareRecord, course: CourseRecord): Promise<readonly StatementId[] | null> {
    const all = new Set<StatementId>();
    // Guardians usually list the same backups.
    for (const freeze of new Map(course.freezes.map((each) => [each.pages.join(), each])).values()) {
      const committed = await this.committedOf(record, freeze);
      if (committed === null) return null;
      for (const id of committed) all.add(id);
    }
    // The check needs only the union of the lists.
    const freezes = course.freezes.map(({ index }) => ({ index, committed: all }));
    // Ignore versions that were dealt and then superseded or deleted.
    const batches = course.batches.map(({ manifestIds }) => new Set(manifestIds.filter((id) => all.has(id))));
    const leftBehind = new Set(course.leftBehind);
    const canDeal = (manifestId: StatementId): boolean =>
      [...record.batches.values()].some(
        ({ manifestIds, dealt }) => manifestIds.includes(manifestId) && dealt.select() !== null,
      );
    try {
      requireCompleteCourse({ freezes, batches, leftBehind }, record.membership.size, canDeal);
    } catch (error) {
      if (isProtocolError(error)) return null;
      throw error;
    }
    return [...all].filter((id) => !leftBehind.has(id)).sort();
  }
}
