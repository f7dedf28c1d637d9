/** Records on the device that guardians have installed its new owner key. */
import type { SecretBytes } from '@wardkeep/crypto/internal';
import { parseEnvelopeOf, type SigningKeyText } from '@wardkeep/protocol/internal';
import { federationTime } from '../../core/clock-correction.js';
import {
  changeState,
  withEntry,
  type ClientContext,
  type DeviceState,
  type JoinedFederation,
  type StoredBackup,
} from '../../core/index.js';
import { findActs, withoutActs } from '../../owner/acts/pending-acts.js';
import { recoveredNames } from '../../owner/life-events/stored-identity.js';
import { isUnconfirmed } from '../claim/erased-secrets.js';

interface AcceptedTakeOver {
  readonly key: SigningKeyText;
  readonly seed: SecretBytes;
  /** Missing if the unconfirmed take-over was stored without it. */
  readonly bundlePlanKey: SecretBytes | undefined;
  readonly version: Pick<StoredBackup, 'manifest' | 'epochPart' | 'policy' | 'committedAt' | 'contents'> & {
    readonly label?: string;
  };
}

const claimOf = ({ claims }: DeviceState, backupId: string) =>
  claims.findLast(({ takeOvers }) => takeOvers.some((each) => each.backupId === backupId));

/**
 * Stores the key and the backup, which has no receipts until it is rotated.
 *
 * @param erase - erases blinds in the same write
 */
export async function storeTakeOver(
  context: ClientContext,
  { federationId }: JoinedFederation,
  { key, seed, bundlePlanKey, version }: AcceptedTakeOver,
  erase: (state: DeviceState) => DeviceState,
): Promise<void> {
  const { backupId, backupVersion } = parseEnvelopeOf(version.manifest, 'manifest').body.header;
  const owner = { federationId, key, seed, createdAt: federationTime(context, { federationId }) };
  const taken: StoredBackup = {
    federationId,
    backupId,
    backupVersion,
    ownerKey: key,
    // Lost responses leave only the labels of the secrets, until she opens the backup again.
    label: version.contents?.secrets?.[0]?.label ?? '',
    ...version,
    receipts: [],
    bundlePlanKey,
  };
  await changeState(context, (state) =>
    withDoubt(
      // A repeated recovery must not put the released version back in place of a later one.
      !isUnconfirmed(state, key, backupId)
        ? state
        : {
            // Nothing that the replaced key has signed can be sent any more.
            ...withoutActs(state, findActs(state, { backupId })),
            claims: erase(state).claims.map((claim) => ({
              ...claim,
              takeOvers: claim.takeOvers.map((each) =>
                each.backupId === backupId
                  ? { backupId, seed: each.seed, statement: each.statement, ...(each.doubt && { doubt: each.doubt }) }
                  : each,
              ),
            })),
            owners: state.owners.some((old) => old.key === key) ? state.owners : [...state.owners, owner],
            backups: withEntry(
              state.backups,
              { ...taken, ...recoveredNames(state, claimOf(state, backupId), owner.createdAt) },
              (old) => old.backupId === backupId,
            ),
            // A renewal by the replaced key can no longer be committed.
            enrolments: state.enrolments.filter((old) => old.backupId !== backupId),
          },
      backupId,
    ),
  );
}

/** A doubt may also arise between a take-over and its rotation, as when guardians match a second key's backup. */
function withDoubt(state: DeviceState, backupId: string): DeviceState {
  const doubt = claimOf(state, backupId)?.takeOvers.find((each) => each.backupId === backupId)?.doubt;
  if (doubt === undefined) return state;
  return {
    ...state,
    backups: state.backups.map((each) => (each.backupId === backupId ? { ...each, doubt } : each)),
    enrolments: state.enrolments.filter((each) => each.backupId !== backupId),
  };
}
