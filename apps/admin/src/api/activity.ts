/** Longer than the interval at which every page polls, so that some request reports each input. */
const ACTIVE_FOR_MS = 60_000;

/** By the wall clock, because the monotonic one can stop while a phone sleeps. */
let lastInputAt = -Infinity;

/** Starts noting the operator's input. Opening the page counts as one. */
export function watchActivity(page: EventTarget): void {
  const note = (): void => {
    lastInputAt = Date.now();
  };
  for (const type of ['pointerdown', 'keydown', 'wheel'])
    page.addEventListener(type, note, { capture: true, passive: true });
  note();
}

/** Whether someone is at the page. Only then do its polls keep the login alive. */
export const isActive = (): boolean => Math.abs(Date.now() - lastInputAt) < ACTIVE_FOR_MS;
