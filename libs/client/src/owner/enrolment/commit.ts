/** The second phase of an enrolment: the guardians that signed a receipt accept the owner's commit. */
import {
  collect,
  guardiansOf,
  MovedError,
  RefusedError,
  quorumError,
  readState,
  type ClientContext,
  type Collected,
  type StoredEnrolment,
  type JoinedFederation,
  type Outcome,
  rejectionsWith,
} from '../../core/index.js';
import { asPending, isProvenNotDone } from '../../core/not-done.js';
import { isSameBackup } from '../same-backup.js';
import { weighKeyRefusals } from './refused-key.js';
import { stageAgain } from './stage.js';
import { hasFreshReceipts, parseEnvelopeOf } from '@wardkeep/protocol/internal';
import { federationTime } from '../../core/clock-correction.js';
import { failExpired } from './stored-enrolment.js';

/** The response of a guardian that no longer has the version: it was restored, or a reshare discarded the version. */
const NOT_HELD = 'BACKUP_NOT_FOUND';

interface Committing {
  readonly outcomes: readonly Outcome<unknown>[];
  /** Guardians that have lost their parts since their receipt, and did not take them again. */
  readonly lost: readonly number[];
}

/**
 * Sends the signed commit. A guardian that has lost its parts gets them again, because the device discards them afterwards.
 *
 * @throws TooFewGuardiansError or RefusedError if fewer than q guardians commit
 */
export async function commit(
  context: ClientContext,
  federation: JoinedFederation,
  stored: StoredEnrolment,
): Promise<Committing> {
  // Other holders get the commit by replication; a reshare keeps what q guardians know (docs/protocol/reshare.md).
  const need = federation.config.size.approvalThreshold;
  let committed = await sendCommit(context, federation, stored, need);
  const lacking = committed.outcomes.filter(isNotHeld).map(({ index }) => index);
  if (lacking.length > 0) {
    await stageAgain(context, federation, stored, lacking);
    committed = await sendCommit(context, federation, stored, need);
  }
  const dropped = rejectionsWith(committed.outcomes, 'BACKUP_SUPERSEDED').length;
  // Guardians drop an unfinished new backup early if another owner needs its use of the invite.
  if (committed.ok.length === 0 && dropped >= federation.config.size.recoverThreshold) {
    const { backups } = await readState(context);
    if (!backups.some((backup) => isSameBackup(backup, stored))) await failExpired(context, stored);
  }
  if (dropped === committed.outcomes.length) {
    const { body } = parseEnvelopeOf(stored.commit ?? '', 'commit');
    if (!hasFreshReceipts(body, federation.config.size, federationTime(context, federation)))
      await failExpired(context, stored);
  }
  if (!committed.enough) {
    const { ok, outcomes } = committed;
    const missed = { step: 'commit', need, got: ok.length };
    const { size } = federation.config;
    const error = weighKeyRefusals(quorumError('commit', need, outcomes), missed, outcomes, size);
    throw isProvenNotDone(outcomes, size) ? error : asPending(error);
  }
  const lost = lacking.filter((index) => committed.ok.every((each) => each.index !== index));
  return { outcomes: committed.outcomes, lost };
}

const isNotHeld = (outcome: Outcome<unknown>): boolean => outcome.kind === 'moved' && outcome.error.reason === NOT_HELD;

function sendCommit(
  context: ClientContext,
  federation: JoinedFederation,
  stored: StoredEnrolment,
  need: number,
): Promise<Collected<unknown>> {
  const holders = new Set(stored.receipts.map(({ index }) => index));
  const absentParcels = stored.parcels.filter(({ index }) => !holders.has(index));
  const body = { commit: stored.commit ?? '', absentParcels };
  return collect(
    context,
    guardiansOf(federation, holders),
    async (guardian, callOptions) => {
      try {
        return await guardian.commit(body, callOptions);
      } catch (error) {
        // Either cause means that this device's view of the federation is out of date.
        const isMoved = error instanceof RefusedError && error.code === NOT_HELD;
        throw isMoved ? new MovedError(guardian.index, NOT_HELD, { cause: error }) : error;
      }
    },
    { step: 'commit', need, hearsOthers: true },
  );
}
