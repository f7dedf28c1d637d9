/** The oldest release that guardians may run (docs/protocol/statements.md#the-version-floor). */
export const VERSION_FLOOR = '0.24.0';

/**
 * Compares major, minor and patch, and ignores any suffix. A text that is no version is below the floor. A version is a
 * guardian's own unsigned report, so no safety rule may rest on it.
 *
 * @param version - null if the guardian has not reported one, which does not put it below the floor
 */
export function isBelowFloor(version: string | null): boolean {
  if (version === null) return false;
  const numbers = /^(\d+)\.(\d+)\.(\d+)/.exec(version)?.slice(1) ?? [];
  const differences = VERSION_FLOOR.split('.').map((floor, at) => Number(numbers[at] ?? -1) - Number(floor));
  return (differences.find((difference) => difference !== 0) ?? 0) < 0;
}
