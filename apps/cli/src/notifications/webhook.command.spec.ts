import { describe, expect, it } from '@jest/globals';
import { webhookResponse } from '@wardkeep/operator';
import { webhookLines } from './webhook.command.js';

const linesOf = (changes: object) =>
  webhookLines(
    webhookResponse.parse({
      url: 'https://hooks.example',
      waiting: 2,
      lastError: null,
      stopped: 0,
      disabledAt: null,
      ...changes,
    }),
  );

describe('the status of a webhook', () => {
  it('needs no action while messages are retried', () => {
    expect(linesOf({})).toEqual(['Webhook: https://hooks.example', 'Messages: 2 waiting']);
  });

  it.each([{ stopped: 1 }, { disabledAt: 1 }])('says how to resume with %j', (changes) => {
    expect(linesOf(changes).at(-1)).toContain('wardkeep guardian webhook --resume');
  });
});
