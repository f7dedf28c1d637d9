import { describe, expect, it } from '@jest/globals';
import { CourseService, pagesOf } from './course.service.js';

const [A, B] = ['A'.repeat(43), 'E'.repeat(43)];

/** Reads the list of a guardian that signed these pages. Each page is its own name here. */
function read(pages: readonly string[]) {
  const courses = new CourseService({ obtain: async (_: string, page: string) => page } as never);
  const record = { freezes: new Map(), membership: { current: { guardians: [] } } };
  return courses.committedOf(record as never, { index: 2, pages } as never);
}

describe("when a peer's freeze list is read", () => {
  it('returns the ids of all pages, and none for a guardian without backups', async () => {
    expect(await read([...pagesOf([A, B]), ...pagesOf([A])])).toEqual([A, B, A]);
    expect(await read(pagesOf([]))).toEqual([]);
  });

  it.each([
    ['an empty page', ''],
    ['an empty line', `${B}\n`],
    ['a short id', B.slice(1)],
    ['a NUL character', `\0${B.slice(1)}`],
    ['an id that is not canonical', 'B'.repeat(43)],
  ])('returns null for a list with %s', async (_, page) => {
    expect(await read([A, page])).toBeNull();
  });
});
