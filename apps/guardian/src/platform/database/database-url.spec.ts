import { describe, expect, it } from '@jest/globals';
import { describeDatabase, parseDatabaseUrl } from './database-url.js';

const SECRET = 'topsecret';

describe('when DATABASE_URL is valid', () => {
  it.each([
    'postgresql://user:password@host/database',
    'postgres://host:5432/database?sslmode=require',
    'postgresql://user:p%40ss%2Fword@[::1]:5432/database?application_name=w',
    'postgresql:///database?host=/var/run/postgresql',
    'postgresql://user:password@/database?host=/var/run/postgresql',
  ])('returns it unchanged: %s', (url) => {
    expect(parseDatabaseUrl(url)).toBe(url);
  });
});

describe('when DATABASE_URL is invalid', () => {
  it.each([
    ['quotes', `'postgresql://user:${SECRET}@host/database'`],
    ['a Windows line end', `postgresql://user:${SECRET}@host/database\r`],
    ['another engine', `mysql://user:${SECRET}@host/database`],
    ['no engine', `user:${SECRET}@host/database`],
    ['@ and / in the password', `postgresql://user:p@${SECRET}/word@host/database`],
    ['/ in the password', `postgresql://user:12/${SECRET}@host/database`],
    ['/ after letters in the password', `postgresql://user:${SECRET}/word@host/database`],
    ['# in the password', `postgresql://user:12#${SECRET}@host/database`],
    ['? in the password', `postgresql://user:12?${SECRET}@host/database`],
    ['an invalid percent escape', `postgresql://user:%${SECRET}@host/database`],
    ['no database', `postgresql://user:${SECRET}@host`],
    ['no host', `postgresql:///${SECRET}`],
    ['no host after a password', `postgresql://user:${SECRET}@/database`],
    ['no host after a password, and options', `postgresql://user:${SECRET}@/database?sslmode=require`],
    ['an out-of-range port', `postgresql://user:${SECRET}@host:99999/database`],
    ['a schema parameter, which would be ignored', `postgresql://user:${SECRET}@host/database?schema=other`],
  ])('throws DATABASE_URL_INVALID without revealing the password: %s', (_, url) => {
    const parse = () => parseDatabaseUrl(url);
    expect(parse).toThrow(expect.objectContaining({ code: 'DATABASE_URL_INVALID' }));
    expect(parse).toThrow(expect.objectContaining({ message: expect.not.stringContaining(SECRET) }));
  });
});

describe('when init names its database', () => {
  it.each([
    [`postgresql://user:${SECRET}@host:5433/ward?sslmode=require&password=${SECRET}`, 'ward on host:5433'],
    [`postgresql://user:${SECRET}@/ward?host=/var/run/postgresql`, 'ward on /var/run/postgresql'],
  ])('leaves out the password of %s', (url, name) => {
    expect(describeDatabase({ provider: 'postgresql', url })).toBe(`PostgreSQL database ${name}`);
  });
});
