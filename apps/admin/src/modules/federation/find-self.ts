import type { ConfigView, FederationStatus } from '@wardkeep/operator';

/** This node's entry in a config. Undefined without a config, or after the node has left. */
export const findSelf = (
  config: Pick<ConfigView, 'guardians'> | null | undefined,
): ConfigView['guardians'][number] | undefined => config?.guardians.find((guardian) => guardian.self);

export const hasLeft = (config: Pick<ConfigView, 'guardians'> | null | undefined): boolean =>
  config !== null && config !== undefined && findSelf(config) === undefined;

/** Whether this machine holds no current guardian's keys, so that neither a repair nor a new share file helps it. */
export const isOutOfService = (status: FederationStatus | undefined): boolean =>
  status !== undefined && (status.superseded || status.outdatedKeysEpoch !== undefined || hasLeft(status.config));

/** A guardian's name, or its index if it is not in the list. */
export const guardianName = (guardians: ConfigView['guardians'], index: number): string =>
  guardians.find((guardian) => guardian.index === index)?.name ?? String(index);
