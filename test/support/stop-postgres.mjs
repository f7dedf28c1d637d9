/** Stops what start-postgres.mjs started, after failures too. */
export default async function stop() {
  await globalThis.stopPostgres?.();
}
