import type { ConfigView, ReshareRequest } from '@wardkeep/operator';
import { type FederationSize, successorThresholds } from '@wardkeep/protocol/internal';
import type { TakenCard } from '../federation/card-draft.js';
import { sizeOf, type Thresholds, thresholdsOf, type ThresholdsDraft } from '../federation/thresholds.js';

export interface ReshareDraft extends ThresholdsDraft {
  readonly reason: ReshareRequest['reason'];
  /** Guardian indexes, as checkbox values. */
  readonly leaving: readonly string[];
}

/** The thresholds that the node would choose for this number of guardians. */
export const usualThresholds = (config: Thresholds & Pick<ConfigView, 'guardians'>, guardians: number): Thresholds =>
  successorThresholds({ ...config, guardians: config.guardians.length }, guardians);

export interface ReshareChanges {
  readonly joins: readonly string[];
  readonly leaves: readonly string[];
  readonly stays: readonly string[];
  readonly thresholds: Thresholds;
  /** Null if the thresholds are invalid. */
  readonly size: FederationSize | null;
}

export function changesOf(draft: ReshareDraft, config: ConfigView, cards: readonly TakenCard[]): ReshareChanges {
  const isLeaving = ({ index }: { readonly index: number }): boolean => draft.leaving.includes(String(index));
  const nameOf = ({ name }: { readonly name: string }): string => name;
  const joins = cards.map(({ bundle }) => bundle.card.body.name);
  const stays = config.guardians.filter((each) => !isLeaving(each)).map(nameOf);
  const guardians = stays.length + joins.length;
  const thresholds = thresholdsOf(draft, usualThresholds(config, guardians));
  const size = sizeOf(guardians, thresholds);
  return { joins, leaves: config.guardians.filter(isLeaving).map(nameOf), stays, thresholds, size };
}

export const requestOf = (
  { reason, leaving }: ReshareDraft,
  { thresholds }: ReshareChanges,
  cards: readonly TakenCard[],
): ReshareRequest => ({
  reason,
  leaving: leaving.map(Number),
  joining: cards.map(({ text }) => text),
  ...thresholds,
});
