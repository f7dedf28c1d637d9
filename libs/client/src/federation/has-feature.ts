/** Asks whether all guardians have upgraded to a feature, also while some of them are down. */
import { collect, type ClientContext, type JoinedFederation } from '../core/index.js';

/** True if q guardians say that every guardian last reported the feature. No safety rule may rest on these reports. */
export async function hasFeature(
  context: ClientContext,
  { config, guardians }: JoinedFederation,
  feature: string,
): Promise<boolean> {
  const { enough } = await collect(
    // A progress event would show a guardian's response as a finished step of the caller's.
    { ...context, onProgress: () => undefined },
    guardians,
    async (guardian, options) => (await guardian.federation(options)).features?.includes(feature) === true,
    { step: 'check-up', isEnough: (ok) => ok.filter(({ value }) => value).length >= config.size.approvalThreshold },
  );
  return enough;
}
