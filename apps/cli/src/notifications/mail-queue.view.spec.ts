import { describe, expect, it } from '@jest/globals';
import { mailResponse } from '@wardkeep/operator';
import { mailProblemLines, mailStatusLines } from './mail-queue.view.js';

const settings = { host: 'smtp.example.org', port: 465, security: 'tls', user: '', from: 'g@example.org' };
const push = { waiting: 0, lastError: null, rejected: 0, lastRejection: null };
const status = (fields: object) =>
  mailResponse.parse({
    settings: { ...settings, hasPassword: false },
    waiting: 0,
    lastError: null,
    queues: [],
    push,
    ...fields,
  });

describe('the mail status', () => {
  it('shows the waiting count, last error and rejections of a queue', () => {
    const lastError = 'MAIL FROM: 530 5.7.0 Authentication required';
    const lastRejection = { at: 0, error: 'RCPT TO: 550 5.1.1 User unknown' };
    const queues = [{ name: 'notices', waiting: 2, lastError, rejected: 3, lastRejection }];
    const failing = status({ waiting: 2, lastError, queues });
    expect(mailStatusLines(failing)).toEqual([
      'Mail server: smtp.example.org:465',
      'Warnings and reminders to owners and heirs: 2 waiting',
      `  Last error: ${lastError}`,
      expect.stringMatching(/^ {2}Permanently rejected: 3, last on .*: RCPT TO: 550 5\.1\.1 User unknown$/),
      'Push messages to browsers: 0 waiting',
      expect.stringContaining('need an app password'),
    ]);
    expect(mailProblemLines(failing)).toEqual([expect.stringContaining(lastError)]);
  });

  it('reports a missing server as a problem only while mail waits', () => {
    expect(mailProblemLines(status({ settings: null }))).toEqual([]);
    expect(mailProblemLines(status({ settings: null, waiting: 1 }))).toEqual([
      'Mail is failing, 1 waiting (no mail server is configured): wardkeep guardian mail',
    ]);
  });
});
