/** Asks guardians about the backup that a recovery is to open, and about no more than it needs. */
import { readState, type ClientContext, type DeviceStore } from '../../core/index.js';
import type { OpenedClaim } from '../claim/claim-session.js';
import { hasBlind, isRecovery } from '../claim/erased-secrets.js';
import { agreedBackups, queryClaim, type AgreedBackup, type QueriedClaim } from '../claim/query-claim.js';
import { opensNow } from '../claim/readiness.js';
import { selectBackup } from '../claim/select-backup.js';
import { recallListed } from './early-stretch.js';

interface QueriedWanted {
  readonly queried: QueriedClaim;
  /** The queried versions, and those of other backups at which the device has a guess. */
  readonly listed: readonly AgreedBackup[];
}

/** How long the responses about one backup serve the opening that follows them. Guardians decide again at the ticket. */
const REUSE_MS = 1000;

interface Unused {
  /** The claim, the config and the backup. */
  readonly subject: string;
  readonly at: number;
  readonly queried: QueriedClaim;
}

const unused = new WeakMap<DeviceStore, Unused>();

const subjectOf = ({ claimId, federation }: OpenedClaim, backup: string): string =>
  [claimId, federation.config.id, backup].join();

/** Asks about one backup, and keeps the responses for an opening that follows at once. */
export async function queryBefore(context: ClientContext, claim: OpenedClaim, backupId: string): Promise<QueriedClaim> {
  const [agree, { config }] = [enoughFor(claim), claim.federation];
  const queried = await queryClaim(context, claim, {
    only: [backupId],
    isEnough: (responses) => agree(responses) && agreedBackups(responses, config).every(opensNow),
  });
  unused.set(context.store, { subject: subjectOf(claim, backupId), at: context.clock.now(), queried });
  return queried;
}

/** Any opening uses them up, because its guess changes the counters. */
function takeUnused({ store, clock }: ClientContext, subject: string): QueriedClaim | null {
  const found = unused.get(store);
  unused.delete(store);
  return found?.subject === subject && Math.abs(clock.now() - found.at) <= REUSE_MS ? found.queried : null;
}

const backupIdOf = ({ manifest }: AgreedBackup): string => manifest.body.header.backupId;

/** @param wanted - a manifest id or backup id. Without one, or if it is not listed, the choice or its error needs the whole list */
export async function queryWanted(
  context: ClientContext,
  claim: OpenedClaim,
  wanted: string | undefined,
  hasWords: boolean,
): Promise<QueriedWanted> {
  const isEnough = enoughFor(claim);
  const asked = takeUnused(context, subjectOf(claim, wanted ?? ''));
  if (wanted !== undefined) {
    const earlier = recallListed(context, claim.claimId);
    // A take-over tests her words on each stored guess, with the salt in that guess's manifest.
    const guessed = hasWords && isRecovery(claim.stored) ? await listGuessed(context) : [];
    const unknown = guessed.filter((id) => earlier.every(({ manifest }) => manifest.id !== id));
    const only = [wanted, ...unknown];
    const queried = (unknown.length === 0 ? asked : null) ?? (await queryClaim(context, claim, { isEnough, only }));
    const fresh = new Set(queried.backups.map(backupIdOf));
    if (selectBackup(queried.backups, wanted).length > 0)
      return { queried, listed: [...queried.backups, ...earlier.filter((each) => !fresh.has(backupIdOf(each)))] };
    // The whole list would only make her wait as long again.
    if (!claim.federation.config.size.hasApprovalQuorum(queried.responses.keys())) return { queried, listed: [] };
  }
  const queried = await queryClaim(context, claim, { isEnough });
  return { queried, listed: queried.backups };
}

async function listGuessed(context: ClientContext): Promise<string[]> {
  const guesses = (await readState(context)).claims.filter(isRecovery).flatMap(({ attempts }) => attempts);
  return guesses.filter(hasBlind).map(({ manifestId }) => manifestId);
}

/**
 * Stops at q responses if each lists backups and t agree on every listed backup and its policy. Otherwise a guardian may be hiding or
 * inventing a backup, so the rest are asked too. So they are after a veto, of which a guardian may hide that it is disputed,
 * and after a doubt, which a guardian may invent.
 */
function enoughFor(claim: OpenedClaim): (responses: QueriedClaim['responses']) => boolean {
  const { config } = claim.federation;
  return (responses) => {
    const listing = [...responses].filter(([, response]) => response.backups.length > 0);
    if (!config.size.hasApprovalQuorum(listing.map(([index]) => index))) return false;
    if (
      listing.some(([, { backups }]) => backups.some(({ status, doubt }) => status === 'vetoed' || doubt !== undefined))
    )
      return false;
    const listed = new Set(listing.flatMap(([, response]) => response.backups.map(({ manifest }) => manifest.id)));
    return agreedBackups(responses, config).filter(({ policy }) => policy !== null).length === listed.size;
  };
}
