import { expect, it } from '@jest/globals';
import { planNotices, type TaskNotices } from './task-notices.js';

type Tasks = Parameters<typeof planNotices>[1];

/** The hours at which a message is due. */
function told(hours: readonly number[], tasksAt: (hour: number) => Tasks): number[] {
  let notices: TaskNotices = {};
  return hours.filter((hour) => {
    const plan = planNotices(notices, tasksAt(hour), hour * 3_600_000);
    ({ notices } = plan);
    return plan.due.length > 0;
  });
}
const days = (count: number): number[] => Array.from({ length: 24 * count }, (_, hour) => hour);
const reshares = (...keys: string[]): Tasks => keys.map((key) => ({ kind: 'reshare', key }));

it('announces a task at once, then daily until it is done', () => {
  expect(told(days(5), (hour) => (hour >= 3 && hour < 60 ? reshares('a') : []))).toEqual([3, 27, 51]);
});

it('announces a further task at once, and reminds of both together', () => {
  expect(told(days(2), (hour) => (hour < 5 ? reshares('a') : reshares('a', 'b')))).toEqual([0, 5, 29]);
});

it.each(['cases', 'health'] as const)('only reminds of %s, for as long as they wait', (kind) => {
  const hours = told(days(31), () => [{ kind, key: '' }]);
  expect([hours[0], hours.length]).toEqual([24, 30]);
});

it.each(['terms', 'winding-down', 'joining'] as const)('stops reminding of %s after 14 days', (kind) => {
  expect(told(days(31), () => [{ kind, key: '' }]).at(-1)).toBe(14 * 24);
});

it('sends one reminder after a long outage, and goes on after the clock is set back', () => {
  expect(told([0, 500, 501, 2, 25, 26], () => reshares('a'))).toEqual([0, 500, 26]);
});
