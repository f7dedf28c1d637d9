/** Remembers a guardian's last response, so that the next one need not repeat it (docs/protocol/responses.md#known-parts). */
import {
  digestOfPart,
  MAX_KNOWN_PARTS,
  partsOf,
  restoreKnownParts,
  type KnownParts,
} from '@wardkeep/protocol/internal';
import { MAX_RESPONSE_BYTES } from './response-body.js';
import type { DeviceStore } from './state/store.js';

interface MemoryOptions {
  /** Statements that the device has anyway. */
  readonly own?: readonly string[];
  /** The {@link ResponseMemory.parts} of an earlier process. */
  readonly parts?: readonly unknown[];
  /**
   * How many of the last response's other texts a request lists one by one. That pays only when the list around them changes,
   * and makes every request longer.
   */
  readonly maxTexts?: number;
}

const byDigest = (parts: readonly unknown[]): KnownParts => new Map(parts.map((part) => [digestOfPart(part), part]));

/** What the device has of one guardian's responses to one question. It is never believed: a guardian's fresh signature is. */
export class ResponseMemory {
  readonly #own: KnownParts;
  readonly #maxTexts: number;
  /** Computed when it is needed, because most operations ask only once. */
  #last: () => KnownParts;

  constructor({ own = [], parts = [], maxTexts = MAX_KNOWN_PARTS }: MemoryOptions = {}) {
    this.#own = byDigest(own);
    this.#maxTexts = maxTexts;
    this.#last = () => byDigest(parts);
  }

  /** The parts of the last response, without the device's own statements. */
  get parts(): readonly unknown[] {
    return [...this.#last()].flatMap(([digest, part]) => (this.#own.has(digest) ? [] : [part]));
  }

  /** The digests for one request, and the parts to which its response may refer. Later responses change neither. */
  offer(): { readonly known: readonly string[]; readonly parts: KnownParts } {
    const last = this.#last();
    const others = [...last].filter(([digest]) => !this.#own.has(digest));
    const parts = new Map([...last, ...this.#own]);
    const stored = others.filter(([, part]) => typeof part !== 'string');
    // An outline can refer to a statement that the device has replaced since. That list has changed, so its texts are worth naming.
    const outlines = stored.filter(([, part]) => restoreKnownParts(part, parts, MAX_RESPONSE_BYTES) !== null);
    const maxTexts = outlines.length < stored.length ? MAX_KNOWN_PARTS : this.#maxTexts;
    const texts = others.filter(([, part]) => typeof part === 'string').slice(0, maxTexts);
    const known = [...outlines, ...this.#own, ...texts].map(([digest]) => digest).slice(0, MAX_KNOWN_PARTS);
    return { known, parts };
  }

  /** @param response - whole, and signed by the guardian */
  learn(response: object): void {
    let parts: KnownParts | undefined;
    this.#last = () => (parts ??= partsOf(response));
  }
}

const MAX_MEMORIES = 256;
const memories = new WeakMap<DeviceStore, Map<string, ResponseMemory>>();

/**
 * A memory that lasts as long as the process, for a question that it repeats.
 *
 * @param question - names the guardian, and everything else that selects the response
 */
export function memoryOf({ store }: { readonly store: DeviceStore }, question: string): ResponseMemory {
  const ofDevice = memories.get(store) ?? new Map<string, ResponseMemory>();
  const memory = ofDevice.get(question) ?? new ResponseMemory();
  if (!ofDevice.has(question) && ofDevice.size === MAX_MEMORIES) ofDevice.clear();
  memories.set(store, ofDevice.set(question, memory));
  return memory;
}
