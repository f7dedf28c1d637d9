// Time to object: whatever stands in a claim's way yields only to a permission of its own, and only after that one's delay.
import type { Act, Truth } from './truth.js';
import { type Claim, DAY, peopleOf, type Version } from './world.js';

export const PERMISSION_DAYS = { recovery: 7, heirs: 90 };
const LOOSENING_DAYS = { recovery: 7, heirs: 30 };

interface Obstacle extends Pick<Act, 'key' | 'at'> {
  readonly what: string;
}

/** The acts that keep a claim from a version unless they are void, whoever signed them. */
function listObstacles(truth: Truth, claim: Claim, version: Version): Obstacle[] {
  const acts = truth.actsOn(version.item);
  const later = acts.slice(acts.findIndex((act) => act.version === version) + 1);
  const vetoes = truth.vetoes.filter((each) => each.claim === claim && each.items.includes(version.item));
  // Whoever has recovered a version has passed over the later ones, and may fetch it again after her own first renewal.
  const openedAt = later.findLastIndex(({ opened }) => opened === version);
  // Dropping a sentence is a loosening, so the version with the sentence stands for the claims that open before its delay is over.
  // A report says that a drop was not hers, so the delay then runs from the next version without a sentence.
  const drops = later.filter((act) => act.version?.isByName === true);
  const droppedAt = (drops.find((act) => truth.reportsCovering(act).length === 0) ?? drops[0])?.at ?? Infinity;
  const delay = LOOSENING_DAYS[claim.diedAt === undefined ? 'recovery' : 'heirs'] * DAY;
  const isPendingDrop = (act: Act): boolean =>
    version.isByName !== true && act.version!.isByName === true && truth.openedAt.get(claim)! < droppedAt + delay;
  const replacements = later
    .slice(Math.max(openedAt, 0))
    .filter((act) => act.version !== undefined && !isPendingDrop(act))
    .filter(({ key }, at) => openedAt < 0 || at > 0 || key !== truth.originOf(claim.id));
  const conditions = claim.diedAt === undefined ? [] : acts.filter(({ heir }) => heir !== undefined);
  // What her device, or its thief, has only signed again stands or falls with the original.
  const isHerAnswer = ({ by, isUnasked }: Act): boolean => by === 'Ada' && isUnasked !== true;
  const named = conditions.filter((act, at) => isHerAnswer(act) || act.heir !== conditions[at - 1]?.heir);
  const described = (what: string, all: readonly Omit<Obstacle, 'what'>[]): Obstacle[] =>
    all.map(({ key, at }) => ({ what, key, at }));
  return [
    ...described('a veto', vetoes),
    ...described('a later version', replacements),
    ...described(
      'other heirs',
      named.slice(-1).filter(({ heir }) => !peopleOf(heir!).includes(claim.claimant)),
    ),
    ...described(
      'a dispute',
      conditions.slice(-1).filter((act) => truth.reportsCovering(act, [version.name]).length > 0),
    ),
  ];
}

/** @returns what a claim has got past without a permission in effect; undefined if it may have the version */
export function findUnpermitted(truth: Truth, claim: Claim, version: Version, now: number): string | undefined {
  const delay = PERMISSION_DAYS[claim.diedAt === undefined ? 'recovery' : 'heirs'] * DAY;
  const inEffect = truth.permissionsFor(claim).filter(({ at }) => at + delay <= now);
  return listObstacles(truth, claim, version).find(
    (each) => !inEffect.some(({ key, since }) => truth.originOf(key) === each.key && since < each.at),
  )?.what;
}
