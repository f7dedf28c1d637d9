/**
 * Waits for database calls that were started together, which PostgreSQL then receives in one round trip. In a transaction they run
 * in the order in which they were started.
 *
 * Unlike `Promise.all`, it waits for all of them and throws the first error in list order. No statement therefore outlives its
 * write, and the error does not depend on timing.
 */
export async function together<T extends readonly unknown[] | []>(
  calls: T,
): Promise<{ -readonly [I in keyof T]: Awaited<T[I]> }> {
  await Promise.allSettled(calls);
  // All are settled, so their results arrive in list order.
  return Promise.all(calls);
}
