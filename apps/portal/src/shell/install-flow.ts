import type { DeviceOverview } from '@wardkeep/client/browser';

/** Named after the start page's link to the flow. */
export type Flow = 'protect' | 'inheritance' | 'recover' | 'heirs' | 'move';

const FLOWS: readonly (readonly [RegExp, Flow])[] = [
  [/^\/protect\b/, 'protect'],
  [/^\/inheritance\b/, 'inheritance'],
  [/^\/(recover|sheets)\b/, 'recover'],
  [/^\/heirs(\/?$|\/join\b)/, 'heirs'],
  [/^\/move(\/?$|\/scan\b)/, 'move'],
];

/**
 * The flow that would store this browser's first key, if `pathname` begins one. Null if the browser has keys already,
 * because an installed app would start without them.
 */
export function flowToInstallFor(pathname: string, overview: DeviceOverview): Flow | null {
  const { backups, enrolments, claims, joins } = overview;
  if ([backups, enrolments, claims, joins].some(({ length }) => length > 0)) return null;
  return FLOWS.find(([pattern]) => pattern.test(pathname))?.[1] ?? null;
}
