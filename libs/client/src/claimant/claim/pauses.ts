/** How often a waiting claim asks for news. */

export const FIRST_PAUSE_MS = 5000;

/** A meeting with a guardian takes some minutes, and she opens the page for it. These make 126 requests in the first hour. */
const PAUSES = [
  { untilMs: 60_000, pauseMs: FIRST_PAUSE_MS },
  { untilMs: 5 * 60_000, pauseMs: 10_000 },
  { untilMs: 30 * 60_000, pauseMs: 25_000 },
] as const;
const LONGEST_PAUSE_MS = 60_000;

/** @param quietMs - the time since she last looked, or the claim last made progress */
export const pauseAfter = (quietMs: number): number =>
  PAUSES.find(({ untilMs }) => quietMs < untilMs)?.pauseMs ?? LONGEST_PAUSE_MS;
