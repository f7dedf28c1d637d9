/** Range digests, which two guardians compare to find where their sets of ids differ (docs/protocol/repair.md). */
import { encodeBase64url, sha256, utf8 } from '@wardkeep/crypto/internal';

/** Number of ranges that a set is divided into. */
export const ID_RANGES = 256;
const DIGEST_BYTES = 16;

/** The ids of one range. */
export interface RangeDigest {
  readonly count: number;
  /** XOR of the last 16 bytes of their SHA-256, base64url. */
  readonly digest: string;
}

/** The range of an id: the first byte of its SHA-256. It does not depend on how a database sorts text. */
export const rangeOf = (id: string): number => sha256(utf8(id))[0] ?? 0;

/** Accumulates distinct ids in any order, in constant memory. */
export class RangeDigests {
  readonly #counts = new Uint32Array(ID_RANGES);
  readonly #digests = new Uint8Array(ID_RANGES * DIGEST_BYTES);

  add(id: string): void {
    const hash = sha256(utf8(id));
    const range = hash[0] ?? 0;
    this.#counts[range] = (this.#counts[range] ?? 0) + 1;
    for (let byte = 0, at = range * DIGEST_BYTES; byte < DIGEST_BYTES; byte++, at++)
      this.#digests[at] = (this.#digests[at] ?? 0) ^ (hash[DIGEST_BYTES + byte] ?? 0);
  }

  /** All {@link ID_RANGES} ranges, in order. */
  ranges(): RangeDigest[] {
    return Array.from(this.#counts, (count, range) => {
      const bytes = this.#digests.subarray(range * DIGEST_BYTES, (range + 1) * DIGEST_BYTES);
      return { count, digest: encodeBase64url(bytes) };
    });
  }

  /** One digest of the whole set, base64url. */
  root(): string {
    const lines = this.ranges().map(({ count, digest }) => `${count} ${digest}\n`);
    // One digest over all range digests, by which two guardians compare their sets of backups.
    return encodeBase64url(sha256(utf8(`wardkeep/1/range-digests\n${lines.join('')}`)));
  }

  /** @param other - another guardian's ranges, or null when its root is the same */
  differingFrom(other: readonly RangeDigest[] | null): number[] {
    if (other === null) return [];
    return this.ranges().flatMap(({ count, digest }, range) =>
      other[range]?.count === count && other[range].digest === digest ? [] : [range],
    );
  }
}
