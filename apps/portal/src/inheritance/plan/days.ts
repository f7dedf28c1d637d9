export { dayOf } from '@wardkeep/client/internal';

/** In seconds. */
export const DAY = 86_400;

/** Local midnight of a date, in milliseconds since 1970. */
export const startOf = (day: string): number => new Date(`${day}T00:00`).getTime();
