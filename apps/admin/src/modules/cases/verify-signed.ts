import { canonicalize, cryptoReady } from '@wardkeep/crypto/internal';
import { isSignedBy, parseEnvelope } from '@wardkeep/protocol/internal';

export type SignatureVerdict = 'good' | 'bad' | 'unknown-signer';

/** A signed statement, and what the node claims about it. */
export interface StatementToVerify {
  readonly id: string;
  /** The envelope byte for byte. */
  readonly text: string;
  /** Index of the alleged signer; null for owners and claimants. */
  readonly guardian: number | null;
  /** Fields that the body must contain, such as the claim id and the decision. */
  readonly expected?: Readonly<Record<string, unknown>>;
}

/** Signing keys by guardian index, across all epochs. */
export type GuardianKeys = ReadonlyMap<number, ReadonlySet<string>>;

/** Checks a statement without trusting the node: its id, its signature, its signer, and the fields shown on screen. */
export function checkSignature(statement: StatementToVerify, keys: GuardianKeys): SignatureVerdict {
  try {
    const parsed = parseEnvelope(statement.text);
    const body: Readonly<Record<string, unknown>> = parsed.body;
    const signer = parsed.body.signer.key;
    if (parsed.id !== statement.id || !isSignedBy(parsed, signer)) return 'bad';
    const said = Object.entries(statement.expected ?? {});
    if (said.some(([name, value]) => !isSame(body[name], value))) return 'bad';
    if (statement.guardian === null) return 'good';
    const known = keys.get(statement.guardian);
    if (known === undefined) return 'unknown-signer';
    return known.has(signer) ? 'good' : 'bad';
  } catch {
    return 'bad';
  }
}

/** Deep equality that ignores key order. */
const isSame = (a: unknown, b: unknown): boolean =>
  a === b || (a !== undefined && b !== undefined && canonicalize(a) === canonicalize(b));

export async function checkSignatures(
  statements: readonly StatementToVerify[],
  keys: GuardianKeys,
): Promise<ReadonlyMap<string, SignatureVerdict>> {
  await cryptoReady();
  return new Map(statements.map((statement) => [statement.id, checkSignature(statement, keys)]));
}
