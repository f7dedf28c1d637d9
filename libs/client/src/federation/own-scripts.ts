/** Holds back names that guardians of earlier releases cannot read. */
import { normalizeIdentity, ProtocolError, type IdentityInput } from '@wardkeep/protocol/internal';
import { collect, quorumError, type ClientContext, type JoinedFederation } from '../core/index.js';
import { federationTime } from '../core/clock-correction.js';

/**
 * Makes no request unless a name is in its own script.
 *
 * @param readers - `all` to store a new name. Claims and renewals need only a `quorum`, so that no single guardian can
 *   block them by reporting an old release (promises 7 and 8)
 * @throws ProtocolError SCRIPT_NEEDS_UPGRADE, and as `normalizeIdentity`; TooFewGuardiansError
 */
export async function requireReadableNames(
  context: ClientContext,
  federation: JoinedFederation,
  names: readonly IdentityInput[],
  readers: 'all' | 'quorum',
): Promise<void> {
  const { config, guardians } = federation;
  const now = federationTime(context, federation);
  if (!names.some((name) => normalizeIdentity(name, now).warnings.includes('OWN_SCRIPT'))) return;
  const { approvalThreshold, rejectionsToClose } = config.size;
  const { ok, enough, outcomes } = await collect(
    { ...context, onProgress: () => undefined },
    guardians,
    async (guardian, options) => {
      const { features = [] } = await guardian.federation(options);
      return features.includes('ownScripts');
    },
    { step: 'check-up', isEnough: (heard) => heard.filter(({ value }) => value).length >= approvalThreshold },
  );
  if (enough) return;
  if (ok.filter(({ value }) => !value).length >= (readers === 'all' ? 1 : rejectionsToClose))
    throw new ProtocolError('SCRIPT_NEEDS_UPGRADE', 'a name in this script needs guardians of release 0.13 or later');
  if (readers === 'all') throw quorumError('check-up', approvalThreshold, outcomes);
}
