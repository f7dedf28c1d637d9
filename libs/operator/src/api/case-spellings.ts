/** Puts a name that a guardian typed into a claim's spelling. Apps use the result only with the guardian's consent. */
import { findCanonical, type IdentityInput, isOtherSpelling } from '@wardkeep/protocol/internal';

/** The names in a request that records a meeting. */
export interface TypedMeeting {
  readonly identity: IdentityInput;
  readonly formerName?: { readonly identity: IdentityInput } | undefined;
}

/** Takes only the names from the claim, so the node still checks the typed date of birth. */
const withNames = (typed: IdentityInput, { surname, givenNames }: IdentityInput) => ({ ...typed, surname, givenNames });

function findRespelled(typed: IdentityInput, claimed: IdentityInput, now: number): IdentityInput | null {
  const respelled = withNames(typed, claimed);
  return isOtherSpelling(respelled, typed, now) ? respelled : null;
}

/** @returns `met` itself, unless its present or former name is another spelling of the claimed one */
export function inClaimedSpelling<Met extends TypedMeeting>(met: Met, claimed: IdentityInput | null, now: number): Met {
  if (claimed === null) return met;
  const identity = findRespelled(met.identity, claimed, now);
  if (identity !== null) return { ...met, identity };
  const former = met.formerName && findRespelled(met.formerName.identity, claimed, now);
  return former ? { ...met, formerName: { ...met.formerName, identity: former } } : met;
}

interface CaseOfHeirs {
  readonly heirs: { readonly names: readonly { readonly identity: IdentityInput | null }[] } | null;
}

/** @returns the claimed names that are `offered` as spellings of typed ones, and the typed ones that need none */
export function spellingsOfDeceased({ heirs }: CaseOfHeirs, typed: readonly IdentityInput[], now: number) {
  const claimed = (heirs?.names ?? []).flatMap(({ identity }) => identity ?? []);
  const isExact = (name: IdentityInput, other: IdentityInput): boolean =>
    findCanonical(name, now) === findCanonical(withNames(name, other), now);
  return {
    kept: typed.filter(
      (name) =>
        claimed.some((other) => isExact(name, other)) ||
        claimed.every((other) => findRespelled(name, other, now) === null),
    ),
    offered: claimed
      .filter((other) => !typed.some((name) => isExact(name, other)))
      .flatMap((other) => typed.flatMap((name) => findRespelled(name, other, now) ?? []).slice(0, 1)),
  };
}

/** How many names a guardian must type for the deceased: spellings of an earlier name are ticked instead. */
export function countNamesToType({ heirs }: CaseOfHeirs, now: number): number {
  const names = heirs?.names.map(({ identity }) => identity) ?? [null];
  return names.filter(
    (name, at) => !names.slice(0, at).some((earlier) => name && earlier && isOtherSpelling(name, earlier, now)),
  ).length;
}
