import { decodeBase64url, equalBytes, MerkleFrontier, utf8, verifyCheckpoint } from '@wardkeep/crypto/internal';
import { logExportLine } from '@wardkeep/operator';
import { isSignedBy, parseEnvelope } from '@wardkeep/protocol/internal';

export interface LogVerdict {
  readonly size: number;
  /** Whether the checkpoint's root equals the root recomputed from the leaves. */
  readonly rootMatches: boolean;
  /** Whether the checkpoint is signed by one of this node's keys. */
  readonly checkpointSigned: boolean;
  /** Indexes of leaves with a malformed statement or an invalid signature. */
  readonly badStatements: readonly number[];
}

/** Number of leaves to check before yielding to the event loop. */
const AT_ONCE = 50;

function isGoodStatement(text: string): boolean {
  try {
    const parsed = parseEnvelope(text);
    return isSignedBy(parsed, parsed.body.signer.key);
  } catch {
    return false;
  }
}

function rootOf(note: string, key: string): Uint8Array | null {
  try {
    return verifyCheckpoint(note, `wardkeep/1/log/${key}`, decodeBase64url(key)).root;
  } catch {
    return null;
  }
}

/**
 * Recomputes the root of an exported log and checks every signature in it.
 *
 * @param keys - the node's signing keys, base64url; each reshare and restore adds one
 * @param onProgress - receives the number of leaves checked
 */
export async function verifyLog(
  lines: readonly string[],
  keys: readonly string[],
  onProgress: (done: number) => void,
): Promise<LogVerdict> {
  const [first = '', ...rest] = lines;
  const head = logExportLine.parse(JSON.parse(first));
  const note = 'checkpoint' in head ? head.checkpoint : '';
  const frontier = MerkleFrontier.empty();
  const badStatements: number[] = [];
  for (const [at, line] of rest.entries()) {
    const leaf = logExportLine.parse(JSON.parse(line));
    if (!('text' in leaf)) throw new Error('export has a second checkpoint');
    frontier.append(utf8(leaf.text));
    if (leaf.index !== at || !isGoodStatement(leaf.text)) badStatements.push(at);
    if (at % AT_ONCE === 0) {
      onProgress(at);
      await new Promise((resolve) => setTimeout(resolve, 0));
    }
  }
  const root = keys.map((key) => rootOf(note, key)).find((found) => found !== null) ?? null;
  const isWhole = 'size' in head && head.size === rest.length;
  return {
    size: rest.length,
    rootMatches: root !== null && isWhole && equalBytes(root, frontier.root()),
    checkpointSigned: root !== null,
    badStatements,
  };
}
