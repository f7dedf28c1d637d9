/** Cipher suites, and the suite that a config's cards select (docs/protocol/suites.md). */
import type { ManifestHeader } from '../statements/backups.js';
import type { GuardianCard } from './card.js';

export type Suite = ManifestHeader['suite'];

/** A card is signed and admits no new field, so the digest follows its software version. */
const KEM_DIGEST = /\+([\w-]{32})$/;

/** The digest of the card's X-Wing keys; null if it offers only suite 1. */
export function findKemDigest({ body }: GuardianCard): string | null {
  return KEM_DIGEST.exec(body.softwareVersion)?.[1] ?? null;
}

/** The software version in a card, without the digest. */
export const cardVersionOf = ({ body }: GuardianCard): string => body.softwareVersion.replace(KEM_DIGEST, '');

/** A config has suite 2 if all its cards offer it. */
export function suiteOf({ guardians }: { readonly guardians: readonly { readonly card: GuardianCard }[] }): Suite {
  return guardians.every(({ card }) => findKemDigest(card) !== null) ? 'wardkeep-2' : 'wardkeep-1';
}

/** The names on the cards that offer only suite 1. */
export const namesWithoutSuite2 = (guardians: readonly { readonly card: GuardianCard }[]): string[] =>
  guardians.filter(({ card }) => findKemDigest(card) === null).map(({ card }) => card.body.name);

/** The substring that identifies a suite 2 manifest. */
export const SUITE_2_MARK = '"suite":"wardkeep-2"';

/** The suite of a stored manifest. It has no free text and is canonical, so this needs no parser and never fails on a damaged row. */
export const suiteOfManifest = (manifest: string): Suite =>
  manifest.includes(SUITE_2_MARK) ? 'wardkeep-2' : 'wardkeep-1';

/**
 * A backup's post-quantum protection.
 *
 * - `unavailable`: none, and a renewal adds none until the federation switches.
 * - `renewable`: none; a renewal adds it.
 * - `this-version`: the current version has it. Earlier ones may have lacked it, and copies of those stay exposed.
 * - `from-start`: the backup's first version, which has it.
 */
export type PostQuantumProtection = 'unavailable' | 'renewable' | 'this-version' | 'from-start';

/** Nothing records the suites of earlier versions, and a suite 2 federation can hold suite 1 versions. */
export function postQuantumProtectionOf(
  { suite, backupVersion }: { readonly suite: Suite; readonly backupVersion: number },
  federationSuite: Suite,
): PostQuantumProtection {
  if (suite === 'wardkeep-2') return backupVersion === 1 ? 'from-start' : 'this-version';
  return federationSuite === 'wardkeep-2' ? 'renewable' : 'unavailable';
}
