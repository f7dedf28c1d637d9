import type { ConfigView } from '@wardkeep/protocol/internal';

/** This node's entry in a config. Undefined without a config, or after the node has left. */
export const findSelf = (
  config: Pick<ConfigView, 'guardians'> | null | undefined,
): ConfigView['guardians'][number] | undefined => config?.guardians.find((guardian) => guardian.self);

export const hasLeft = (config: Pick<ConfigView, 'guardians'> | null | undefined): boolean =>
  config !== null && config !== undefined && findSelf(config) === undefined;

/** A guardian's name, or its index if it is not in the list. */
export const guardianName = (guardians: ConfigView['guardians'], index: number): string =>
  guardians.find((guardian) => guardian.index === index)?.name ?? String(index);
