import { Writable } from 'node:stream';
import { describe, expect, it } from '@jest/globals';
import { createLog, nestLogger } from './logger.js';

function logInto(): { readonly log: ReturnType<typeof createLog>; readonly lines: () => Record<string, unknown>[] } {
  const written: string[] = [];
  const sink = new Writable({
    write(chunk: Buffer, _, done) {
      written.push(chunk.toString());
      done();
    },
  });
  const lines = () => written.map((line) => JSON.parse(line) as Record<string, unknown>);
  return { log: createLog('debug', sink), lines };
}

describe('when Nest logs a non-string value', () => {
  it('keeps an error’s stack and an object’s properties', () => {
    const { log, lines } = logInto();
    const nest = nestLogger(log);
    nest.error(new Error('disk on fire'), 'Context');
    nest.error({ code: 'X', reason: 'of another kind' });
    nest.warn('plain', 'Context');
    expect(lines()).toMatchObject([
      { context: 'Context', msg: 'disk on fire', err: { stack: expect.stringContaining('logger.spec') } },
      { err: { code: 'X', reason: 'of another kind' } },
      { context: 'Context', msg: 'plain' },
    ]);
    expect(JSON.stringify(lines())).not.toContain('[object Object]');
  });
});

describe('when an error holds a connection string', () => {
  it('redacts it', () => {
    const { log, lines } = logInto();
    const url = 'postgresql://user:topsecret@host:port/database';
    try {
      new URL(url);
    } catch (err) {
      log.error({ err }, 'cannot connect');
    }
    expect(lines()).toMatchObject([{ err: { code: 'ERR_INVALID_URL' } }]);
    expect(JSON.stringify(lines())).not.toContain('topsecret');
  });
});
