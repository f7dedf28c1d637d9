import { describe, expect, it } from '@jest/globals';
import { ScanBudgetService } from './scan-budget.service.js';

describe('scans that peers cause', () => {
  it('run one at a time, with at most one waiting for each peer', async () => {
    const budget = new ScanBudgetService();
    const events: string[] = [];
    const scan = (name: string) => async (): Promise<void> => {
      events.push(`${name} begins`);
      await Promise.resolve();
      events.push(`${name} ends`);
    };
    const both = Promise.all([budget.run(2, scan('a')), budget.run(3, scan('b'))]);
    await expect(budget.run(3, scan('c'))).rejects.toMatchObject({ code: 'RATE_LIMITED' });
    await both;
    expect(events).toEqual(['a begins', 'a ends', 'b begins', 'b ends']);
  });

  it('continue for a peer after one has failed', async () => {
    const budget = new ScanBudgetService();
    await expect(budget.run(2, () => Promise.reject(new Error('disk')))).rejects.toThrow('disk');
    expect(await budget.run(2, () => Promise.resolve('next'))).toBe('next');
  });
});
