/**
 * Three events make guardians sign again, and all work by a cutoff: a ballot counts no approval, match or confirmation from before it.
 *
 * | Event                          | Ballots that it cuts off                              | Why                                         |
 * | ------------------------------ | ----------------------------------------------------- | ------------------------------------------- |
 * | A reshare for theft            | All                                                   | The thief may have signed (promise 1)       |
 * | A restart of all waits         | All                                                   | A veto may be forgotten (promise 11)        |
 * | A reshare that lowers a quorum | Its own and later ones, so a complete quorum survives | Nobody agreed to the lower one (promise 1)  |
 *
 * Rejections have no cutoff. Overrides, revocations and unlocks need none, because each counts only in the config that signed it.
 */
import type { SealedConfig } from '../../membership/config.js';
import type { ChainedConfig } from '../../membership/membership.js';

export const VOIDING_CAUSES = ['theft', 'restart', 'lower-quorum'] as const;
export type VoidingCause = (typeof VOIDING_CAUSES)[number];

/** The first epoch and the first time of signing that count, in milliseconds since 1970. */
export interface Cutoff {
  readonly epoch: number;
  readonly at: number;
}

interface WithCutoff {
  readonly since?: Cutoff | undefined;
}

interface Signed {
  readonly by: { readonly epoch: number };
  readonly body: { readonly issuedAt: number };
}

/** Whether a guardian's statement is recent enough for a ballot. */
export const countsIn = ({ since }: WithCutoff, { by, body }: Signed): boolean =>
  since === undefined || !(by.epoch < since.epoch || body.issuedAt < since.at);

/** Whether no quorum has been lowered since a ballot's config. */
export const hasLatestCutoff = ({ since }: WithCutoff, ballots: readonly WithCutoff[]): boolean =>
  since?.epoch === ballots.at(-1)?.since?.epoch;

export const findLastTheft = (chain: readonly ChainedConfig[]): ChainedConfig | undefined =>
  chain.findLast(({ config }) => config.statement.body.afterTheft);

/**
 * The last reshare that lowered q or n − q. An owner's conditions are capped by the number of guardians, so a smaller n − q can
 * lower them too: if she asked for all four, three approvals would do once the fourth guardian has left.
 */
export const findLastLowering = (chain: readonly ChainedConfig[]): ChainedConfig | undefined =>
  chain.findLast(({ config }, at) => isLower(config, chain[at - 1]?.config ?? config));

const isLower = ({ size }: SealedConfig, { size: before }: SealedConfig): boolean =>
  size.approvalThreshold < before.approvalThreshold || size.rejectionsToClose < before.rejectionsToClose;

/** @param forgottenAt - from `findForgottenAt` */
export function cutoffOf(config: SealedConfig, chain: readonly ChainedConfig[], forgottenAt: number | null): Cutoff {
  const lowering = findLastLowering(chain.filter((each) => each.config.epoch <= config.epoch));
  const epoch = Math.max(findLastTheft(chain)?.config.epoch ?? 1, lowering?.config.epoch ?? 1);
  return { epoch, at: forgottenAt ?? 0 };
}
