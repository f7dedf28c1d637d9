import { memoize } from '@wardkeep/crypto/internal';
import { parseEnvelope } from '@wardkeep/protocol/internal';
import type { StatementRow } from '../statements/statement.repository.js';

/** Statement types that only a living owner signs. */
export const SIGNS_OF_LIFE = ['check-in', 'policy', 'commit'] as const;

const MAX_SIGNS = 10_000;
const readSign = memoize((text) => ({ issuedAt: parseEnvelope(text).body.issuedAt }), MAX_SIGNS);

/** The earlier of the signed and received times, so that neither postdating nor late delivery makes a sign newer. */
export const signedAt = ({ text, received_at: receivedAt }: StatementRow): number =>
  Math.min(readSign(text).issuedAt, receivedAt);

export const latest = (times: readonly number[]): number | null => (times.length === 0 ? null : Math.max(...times));
