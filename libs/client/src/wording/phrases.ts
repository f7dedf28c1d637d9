/** Looks texts up in one language, and fills in their values. */
import { CATALOGUE } from './catalogue.js';

/** What to show. Both are plain text, so escape them for HTML. */
export interface Wording {
  /** A heading, without a full stop. */
  readonly title: string;
  /** Whole sentences that say what it means and what she can do. */
  readonly text: string;
}

/** How to word a notice or an error. */
export interface WordingOptions {
  /** A language tag such as `es` or `es-MX`, which also decides how dates look. Any language but Spanish gets English. */
  readonly language?: string | undefined;
  /** The `name` from `joinedGuardians`. Without it, texts speak of the guardians of “your community”. */
  readonly federationName?: string | undefined;
  /** The guardians' present time, in milliseconds since 1970. Defaults to the device's. */
  readonly now?: number | undefined;
}

type Values = Readonly<Record<string, string | number>>;

export const MINUTE_MS = 60_000;
export const HOUR_MS = 60 * MINUTE_MS;
export const DAY_MS = 24 * HOUR_MS;
/** Anyone can sign a time beyond the last that a `Date` holds, and formatting it would throw. */
const LAST_TIME = 8.64e15;
/** A language and a region. `Intl` throws on much else that systems report, such as `es_MX.UTF-8`. */
const TAG = /^(en|es)(?![a-z])(?:[-_]([a-z]{2}|\d{3})(?![a-z\d]))?/i;

/** Reads the syntax of the portal's files: `{{value}}`, `$t(app:key)`, and keys that end in `_one` and `_other`. */
export class Phrases {
  readonly #texts: ReadonlyMap<string, string>;
  readonly #locale: string;

  constructor(language = 'en') {
    const [, base = 'en', region] = TAG.exec(language) ?? [];
    this.#texts = base.toLowerCase() === 'es' ? CATALOGUE.es : CATALOGUE.en;
    this.#locale = region === undefined ? base : `${base}-${region}`;
  }

  has(key: string): boolean {
    return this.#texts.has(key);
  }

  /** Values are inserted last and once, so a name cannot bring in a placeholder. */
  say(key: string, values: Values = {}): string {
    return this.#get(key, values).replace(/\{\{(\w+)\}\}/g, (_, name: string) => String(values[name]));
  }

  /** In the device's time zone. An engine without `Intl`, such as the crate's, gets `2027-01-09 18:30`. */
  time(ms: number): string {
    const date = new Date(Math.min(ms, LAST_TIME));
    if (typeof Intl === 'object')
      return new Intl.DateTimeFormat(this.#locale, { dateStyle: 'medium', timeStyle: 'short' }).format(date);
    const two = (value: number): string => String(value).padStart(2, '0');
    const day = `${String(date.getFullYear())}-${two(date.getMonth() + 1)}-${two(date.getDate())}`;
    return `${day} ${two(date.getHours())}:${two(date.getMinutes())}`;
  }

  /** In one unit, such as “3 hours”. */
  span(ms: number, round: (value: number) => number): string {
    if (ms > 2 * DAY_MS) return this.say('wallet.days', { count: round(ms / DAY_MS) });
    if (ms > HOUR_MS) return this.say('wallet.hours', { count: round(ms / HOUR_MS) });
    return this.say('wallet.minutes', { count: round(ms / MINUTE_MS) });
  }

  #get(key: string, values: Values): string {
    const text = this.#texts.get(key) ?? this.#texts.get(`${key}_${values.count === 1 ? 'one' : 'other'}`);
    if (text === undefined) throw new RangeError(`there is no text ${key}`);
    return text.replace(/\$t\(app:([\w.]+)\)/g, (_, other: string) => this.#get(other, values));
  }
}

/** Joins the sentences that apply. */
export const wording = (title: string, ...sentences: readonly (string | false | undefined)[]): Wording => ({
  title,
  text: sentences.filter((each) => typeof each === 'string').join(' '),
});
