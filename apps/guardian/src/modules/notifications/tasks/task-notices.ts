// When operators are told of what waits for them: at once, then daily.
import { z } from 'zod';

const DAY_MS = 86_400_000;

export const NODE_TASKS = [
  'reshare',
  'reshare-question',
  'terms',
  'no-home',
  'home-proposal',
  'winding-down',
  'joining',
  'erasure',
  'allowance',
  'tell-owner',
  'health',
] as const;
export type NodeTaskKind = (typeof NODE_TASKS)[number];
type Subject = NodeTaskKind | 'cases';

/** Something outside cases that waits for this guardian. */
export interface NodeTask {
  readonly kind: NodeTaskKind;
  /** The same for as long as this task waits, and different for every other task of its kind. */
  readonly key: string;
}

/** These only need reminders: the first message is that about the new case, or the alert. */
const ANNOUNCED_ELSEWHERE: readonly Subject[] = ['cases', 'health'];
/** These need not expire, and a guardian declines them by not signing, so their reminders must end. */
const DECLINED_BY_SILENCE: readonly Subject[] = [
  'terms',
  'home-proposal',
  'winding-down',
  'joining',
  'erasure',
  'allowance',
];
const SILENCE_MS = 14 * DAY_MS;

/** By subject: the tasks that wait, when the newest arose, and when operators were last told. */
export const TaskNotices = z.record(
  z.string(),
  z.object({ keys: z.array(z.string()), since: z.number(), toldAt: z.number() }),
);
export type TaskNotices = z.infer<typeof TaskNotices>;

/** @returns The subjects that need a message now, and the notices once those are queued. */
export function planNotices(
  before: TaskNotices,
  tasks: readonly { readonly kind: Subject; readonly key: string }[],
  now: number,
): { readonly due: readonly Subject[]; readonly notices: TaskNotices } {
  const due: Subject[] = [];
  const notices: TaskNotices = {};
  for (const subject of new Set(tasks.map(({ kind }) => kind))) {
    const keys = tasks.filter(({ kind }) => kind === subject).map(({ key }) => key);
    const last = before[subject];
    if (last === undefined || keys.some((key) => !last.keys.includes(key))) {
      if (!ANNOUNCED_ELSEWHERE.includes(subject)) due.push(subject);
      notices[subject] = { keys, since: now, toldAt: now };
      continue;
    }
    const isDeclined = DECLINED_BY_SILENCE.includes(subject) && now - last.since > SILENCE_MS;
    const isDue = !isDeclined && now - last.toldAt >= DAY_MS;
    if (isDue) due.push(subject);
    // A clock that was set back must not postpone the next reminder.
    notices[subject] = { keys, since: last.since, toldAt: isDue ? now : Math.min(last.toldAt, now) };
  }
  return { due, notices };
}
