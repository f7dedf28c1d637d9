import type { HomeCheck } from '@wardkeep/operator';

/** The app's home, its holder, and what the node last found there. */
export function homeCheckLines(home: HomeCheck | null): string[] {
  if (home === null) return ['The app has no home yet. Until it has one, open claims do not expire.'];
  const { url, holder, digest, problem } = home;
  return [
    `The app's home is ${url}, run by ${holder}.`,
    ...(problem === null ? [] : [`The home is down: ${problem}.`]),
    digest === null
      ? 'This node has not reached the home since it started.'
      : `The home states the digest ${digest}, which does not prove what a visitor receives.`,
  ];
}
