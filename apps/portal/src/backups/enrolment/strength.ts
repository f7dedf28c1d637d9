import {
  assessMemorable,
  memorableLevel,
  normalizeMemorableText,
  ProtocolError,
  type IdentityInput,
  type MemorableAssessment,
} from '@wardkeep/protocol/internal';
import type { GuessEstimator } from './guess-estimator.js';

/** A duration in an everyday unit. `ages` means 1,000 years or more. */
interface SearchTime {
  readonly unit: 'instant' | 'minutes' | 'hours' | 'days' | 'months' | 'years' | 'ages';
  readonly count: number;
}

/** Argon2id with 64 MiB and three passes, on one core of a rented machine. */
const GUESSES_A_SECOND = 10;
/** Number of cores that an attacker can easily rent. */
export const RENTED_CORES = 1000;
const AGES = 1000;

const UNITS = [
  ['years', 365.25 * 86_400],
  ['months', 30.44 * 86_400],
  ['days', 86_400],
  ['hours', 3600],
  ['minutes', 60],
] as const;

/** Average time for colluding guardians to search 2^`bits` phrases offline, where no guess limit applies. */
export function collusionTime(bits: number, cores: number = RENTED_CORES): SearchTime {
  const seconds = 2 ** (bits - 1) / (GUESSES_A_SECOND * cores);
  for (const [unit, length] of UNITS) {
    const count = Math.floor(seconds / length);
    if (count < 1) continue;
    return unit === 'years' && count >= AGES ? { unit: 'ages', count: AGES } : { unit, count };
  }
  return { unit: 'instant', count: 0 };
}

interface Usable {
  readonly kind: 'assessed';
  /** Normalised. */
  readonly text: string;
  readonly identity: IdentityInput;
}

export type Strength = { readonly kind: 'empty' } | { readonly kind: 'refused'; readonly code: string } | Usable;

/** Checks that the text can be used at all. Its rating is advice, so no form waits for {@link rate}. */
export function strengthOf(text: string, identity: IdentityInput): Strength {
  if (text.trim() === '') return { kind: 'empty' };
  try {
    return { kind: 'assessed', text: normalizeMemorableText(text), identity };
  } catch (error) {
    if (error instanceof ProtocolError) return { kind: 'refused', code: error.code };
    throw error;
  }
}

/**
 * Rates memorable information with zxcvbn, capped by `assessMemorable`. zxcvbn alone overrates well-known sentences
 * and words of languages that it has no list for.
 *
 * @param estimator - undefined until it is loaded
 */
export function rate({ text, identity }: Usable, estimator: GuessEstimator | undefined): MemorableAssessment {
  const cap = assessMemorable(text, identity);
  if (estimator === undefined || cap.level === 'name') return cap;
  const estimate = estimator(text, identity);
  const bits = Math.min(estimate.bits, cap.bits);
  return { bits, level: memorableLevel(bits), warnings: [...new Set([...estimate.warnings, ...cap.warnings])] };
}
