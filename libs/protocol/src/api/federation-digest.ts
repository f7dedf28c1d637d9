/** Lets a check-up show that a device's stored federation is out of date, without fetching it (docs/protocol/backups.md#check-up). */
import type { Membership } from '../membership/membership.js';
import { digestOfPart } from './known-parts.js';

/** How to reach a guardian of the current config. */
interface Address {
  readonly index: number;
  readonly urls: readonly string[];
  readonly contact: string;
}

/**
 * Covers what can change within an epoch. It leaves out the proofs, because guardians may hold different ones for one fact.
 *
 * @param addresses - in the config's order
 * @param windingDown - the indexes of the current guardians who have declared it
 */
export function digestOfFederation(
  { current, instances, terms }: Membership,
  addresses: readonly Address[],
  windingDown: Iterable<number>,
): string {
  return digestOfPart([
    current.id,
    instances.map(({ epoch, index, generation }) => [epoch, index, generation].join('/')).sort(),
    terms?.number ?? 0,
    addresses.map(({ index, urls, contact }) => [index, contact, ...urls]),
    [...windingDown].sort((a, b) => a - b),
  ]);
}
