// Reads stored statements back without verifying them again.
import { memoize } from '@wardkeep/crypto/internal';
import {
  acceptedStatement,
  type GuardianStatement,
  type GuardianStatementType,
  parseEnvelope,
  parseGuardianIndex,
  statementIdField,
} from '@wardkeep/protocol/internal';
import { z } from 'zod';
import { isFromPeer } from './statement-handler.js';
import type { StatementRow } from './statement-queries.js';

interface AcceptedRow {
  readonly text: string;
  readonly signer_index: number | null;
  readonly config_id: string | null;
  readonly generation: number | null;
}

/** Rebuilds a guardian statement from its row, with the signer that was established when it was accepted. */
export function acceptedOf<T extends GuardianStatementType>(
  { text, signer_index: index, config_id: configId, generation }: AcceptedRow,
  type: T,
): GuardianStatement<T> {
  if (index === null || configId === null || generation === null)
    throw new Error(`${type} is stored without its signer`);
  return acceptedStatement(text, type, {
    configId: statementIdField.parse(configId),
    index: parseGuardianIndex(index),
    generation,
  });
}

/**
 * Returns a memoized reader for rows of one type that are read often, so that each is parsed once.
 *
 * @param make - Derives the cached value, which callers must not mutate.
 * @param capacity - Maximum number of cached values.
 */
export function memoizeAccepted<T extends GuardianStatementType, V extends object>(
  type: T,
  make: (statement: GuardianStatement<T>) => V,
  capacity: number,
): (row: AcceptedRow) => V {
  const known = memoize((key) => {
    const [configId = '', index, generation] = key.split(' ', 3);
    const signer = { config_id: configId, signer_index: Number(index), generation: Number(generation) };
    return make(acceptedOf({ ...signer, text: key.slice(key.indexOf('{')) }, type));
  }, capacity);
  return (row) => {
    const { config_id: configId, signer_index: index, generation, text } = row;
    if (configId === null || index === null || generation === null) return make(acceptedOf(row, type));
    return known(`${configId} ${index} ${generation} ${text}`);
  };
}

/**
 * The earliest time at which a quorum can have accepted a stored statement, in milliseconds since 1970. It equals `received_at` if
 * a client submitted the statement to this node. A peer's statement that is stored without a bound may be as old as its
 * signed time.
 */
export function notBeforeOf(row: Pick<StatementRow, 'not_before' | 'received_at' | 'origin' | 'text'>): number {
  if (row.not_before !== null) return row.not_before;
  return isFromPeer(row.origin) ? Math.min(parseEnvelope(row.text).body.issuedAt, row.received_at) : row.received_at;
}

const Parcels = z.array(z.object({ index: z.int(), sealed: z.string() }));

/** Finds a guardian's sealed parcel, base64url, in the stored JSON attachments of a claimant's statement. */
export function sealedParcel(attachments: string | null | undefined, index: number | undefined): string | undefined {
  return Parcels.parse(JSON.parse(attachments ?? '[]')).find((parcel) => parcel.index === index)?.sealed;
}
