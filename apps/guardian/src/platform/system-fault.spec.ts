import { describe, expect, it } from '@jest/globals';
import { StartError } from './start-error.js';
import { toStartError } from './system-fault.js';

const fault = (code: string, more: object = {}): Error =>
  Object.assign(new Error(`${code}: getaddrinfo topsecret`), { code, ...more });

describe('when the machine or the database fails', () => {
  it.each([
    ['ENOSPC', 'DISK_FULL'],
    ['EDQUOT', 'DISK_FULL'],
    ['SQLITE_FULL', 'DISK_FULL'],
    ['53100', 'DISK_FULL'],
    ['EACCES', 'ACCESS_DENIED'],
    ['EPERM', 'ACCESS_DENIED'],
    ['SQLITE_CANTOPEN', 'ACCESS_DENIED'],
    ['42501', 'ACCESS_DENIED'],
    ['EROFS', 'READ_ONLY'],
    ['SQLITE_READONLY_DIRECTORY', 'READ_ONLY'],
    ['25006', 'READ_ONLY'],
    ['EFBIG', 'DISK_FULL'],
    ['SQLITE_IOERR_WRITE', 'DATABASE_UNAVAILABLE'],
    ['ENOTDIR', 'PATH_INVALID'],
    ['EEXIST', 'PATH_INVALID'],
    ['ENAMETOOLONG', 'PATH_INVALID'],
    ['ENOTFOUND', 'DATABASE_UNAVAILABLE'],
    ['ECONNREFUSED', 'DATABASE_UNAVAILABLE'],
    ['28P01', 'DATABASE_UNAVAILABLE'],
    ['26000', 'DATABASE_UNAVAILABLE'],
  ])('maps %s to %s, with advice and without connection details', (code, expected) => {
    const error = toStartError(fault(code), 'node cannot start');
    expect(error).toMatchObject({ code: expected, message: expect.stringMatching(/^node cannot start: \S.{10}/) });
    expect((error as Error).message).not.toContain('topsecret');
  });

  it('names the file', () => {
    expect(toStartError(fault('EACCES', { path: '/n/node.json' }), 'x')).toMatchObject({
      message: expect.stringContaining('/n/node.json'),
    });
  });

  it('returns coded and unknown errors unchanged', () => {
    const coded = new StartError('PORT_IN_USE', 'port');
    const unknown = fault('ESTRANGE');
    expect([toStartError(coded, 'x'), toStartError(unknown, 'x'), toStartError('text', 'x')]).toEqual([
      coded,
      unknown,
      'text',
    ]);
  });
});
