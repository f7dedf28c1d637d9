/** Guardians are asked about whatever a key did after its owner's death, so an ordinary estate must be older than that. */
const DAY = 86_400_000;

/** A day in UTC, YYYY-MM-DD. */
export const daysAgo = (days: number): string => new Date(Date.now() - days * DAY).toISOString().slice(0, 10);

export const DIED = daysAgo(7);

/** Founds a federation and enrols in it, three days before {@link DIED}. The nodes must run in this process. */
export async function inHerLifetime<T>(work: () => Promise<T>): Promise<T> {
  const realNow = Date.now.bind(Date);
  Date.now = () => realNow() - 10 * DAY;
  try {
    return await work();
  } finally {
    Date.now = realNow;
  }
}
