/** Calendar files (RFC 5545). A separate entry point, so that apps can load it lazily. */

interface CalendarEntry {
  readonly title: string;
  /** Milliseconds since 1970. */
  readonly startsAt: number;
  readonly minutes: number;
  readonly description: string;
  readonly link?: string | null;
  /** Repeat interval. Omit for a single event. */
  readonly everyDays?: number;
}

/** Section 3.1, without the line break. */
const LINE_OCTETS = 75;
const ALARM_MINUTES_BEFORE = 15;

const encoder = new TextEncoder();

/** Section 3.1. A continuation line starts with a space, which counts, and no character is split. */
function fold(line: string): string {
  let folded = '';
  let octets = 0;
  for (const character of line) {
    const size = encoder.encode(character).length;
    if (octets + size > LINE_OCTETS) {
      folded += '\r\n ';
      octets = 1;
    }
    folded += character;
    octets += size;
  }
  return folded;
}

/** Section 3.3.11. A text value cannot hold control characters other than a tab and an escaped line break. */
const escapeText = (text: string): string =>
  text
    .replace(/[\\;,]/g, '\\$&')
    .replace(/\r\n|[\n\v\f\r\u0085\u2028\u2029]/g, '\\n')
    .replace(/(?!\t)\p{Cc}/gu, '')
    .replace(/\p{Cs}/gu, '\uFFFD');

/** Section 3.3.5, in UTC. */
function writeTime(ms: number): string {
  const time = new Date(ms).toISOString();
  if (!/^\d{4}-/.test(time)) throw new RangeError('calendar time must have a four-digit year');
  return time.replace(/[-:]|\.\d+/g, '');
}

function writeCount(count: number, name: string): string {
  if (!Number.isSafeInteger(count) || count < 1) throw new RangeError(`calendar ${name} must be a positive integer`);
  return String(count);
}

/** Section 3.3.13 allows only ASCII in a URI and has no escapes; `href` encodes the rest. */
function linkLines(link: string): string[] {
  const location = `LOCATION:${escapeText(link)}`;
  try {
    return [location, `URL:${new URL(link).href}`];
  } catch {
    // Not a URL. Safari 16 has no `URL.canParse`.
    return [location];
  }
}

/** `randomUUID` needs a secure context, and the admin app may be opened without one. */
const randomId = (): string =>
  Array.from(crypto.getRandomValues(new Uint8Array(16)), (byte) => byte.toString(16).padStart(2, '0')).join('');

/**
 * Writes one event with an alarm shortly before it.
 *
 * @throws RangeError if the start time, the duration or the interval is invalid
 */
export function calendarFile(entry: CalendarEntry): string {
  const { title, startsAt, minutes, description, link = null, everyDays } = entry;
  const lines = [
    'BEGIN:VCALENDAR',
    'VERSION:2.0',
    'PRODID:-//Wardkeep//Calendar//EN',
    'BEGIN:VEVENT',
    `UID:${randomId()}`,
    `DTSTAMP:${writeTime(Date.now())}`,
    `DTSTART:${writeTime(startsAt)}`,
    `DURATION:PT${writeCount(minutes, 'duration')}M`,
    ...(everyDays === undefined ? [] : [`RRULE:FREQ=DAILY;INTERVAL=${writeCount(everyDays, 'interval')}`]),
    `SUMMARY:${escapeText(title)}`,
    `DESCRIPTION:${escapeText(description)}`,
    ...(link === null ? [] : linkLines(link)),
    'BEGIN:VALARM',
    'ACTION:DISPLAY',
    `DESCRIPTION:${escapeText(title)}`,
    `TRIGGER:-PT${String(ALARM_MINUTES_BEFORE)}M`,
    'END:VALARM',
    'END:VEVENT',
    'END:VCALENDAR',
  ];
  return lines.map((line) => `${fold(line)}\r\n`).join('');
}
