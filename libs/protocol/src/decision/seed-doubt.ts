/** When a recovered seed may be a planter's or a thief's (docs/protocol/claims.md). */

/**
 * Why a backup that is locked by a name may hold a seed that someone else chose, so that the claimant must not keep using it.
 *
 * - `contact-only`: guardians matched it only on a number or an address, which a planter can enrol too.
 * - `unrenewed`: an earlier recovery took it over and did not renew it, as apps do when they doubt a seed.
 * - `several-keys`: backups of several owner keys fit the claimant.
 * - `after-loss`: the version was saved after she lost her phone, or after guardians asked her about that.
 */
export const SEED_DOUBTS = ['contact-only', 'unrenewed', 'several-keys', 'after-loss'] as const;
export type SeedDoubt = (typeof SEED_DOUBTS)[number];
