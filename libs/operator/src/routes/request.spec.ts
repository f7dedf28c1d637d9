import { describe, expect, it } from '@jest/globals';
import { pathTo } from '@wardkeep/protocol/internal';
import { ADMIN_API } from './admin.js';

describe('pathTo', () => {
  it('escapes parameters, so that a value cannot select another route', () => {
    const params = { claimId: 'a/b', noteId: 'c?d' };
    expect(pathTo(ADMIN_API.removeNote, { params })).toBe('/admin/v1/cases/a%2Fb/notes/c%3Fd');
  });

  it('escapes the query, and leaves out only its undefined values', () => {
    const query = { beforeId: 'a&b', before: 0, limit: undefined };
    expect(pathTo(ADMIN_API.cases, { query })).toBe('/admin/v1/cases?beforeId=a%26b&before=0');
    expect(pathTo(ADMIN_API.cases, { query: { limit: undefined } })).toBe('/admin/v1/cases');
  });
});
