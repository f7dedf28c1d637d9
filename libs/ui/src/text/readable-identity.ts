/** Names and dates of birth as people write them, in the page's language. */
import i18next from 'i18next';

interface Named {
  /** As typed. */
  readonly identity: { readonly givenNames: string; readonly surname: string; readonly dateOfBirth: string };
  /** The normalised form, such as `OKELLO, AMINA, 1988-03-14`. Used if a passport's `<<` line was typed. */
  readonly display?: string | null | undefined;
}

/** “March 14, 1988”. An ID may have XX for the day or the month, which gives “March 1988” or “1988”. */
export function readableBirthDate(dateOfBirth: string): string {
  const [, year, month = '', day = ''] = /^(\d{4})-(\d\d|XX)-(\d\d|XX)$/.exec(dateOfBirth.toUpperCase()) ?? [];
  const time = Date.parse(dateOfBirth.replace(/XX/gi, '01'));
  // Nothing that the date says may be left out.
  if (year === undefined || Number.isNaN(time) || (month === 'XX' && day !== 'XX')) return dateOfBirth;
  return new Intl.DateTimeFormat(i18next.language, {
    year: 'numeric',
    month: month === 'XX' ? undefined : 'long',
    day: day === 'XX' ? undefined : 'numeric',
    // A date of birth is a calendar day in no time zone.
    timeZone: 'UTC',
  }).format(time);
}

function withBirthDate(name: string, dateOfBirth: string): string {
  // Isolated, or a name that runs from right to left would reorder the text around it.
  const isolated = /[\p{Script=Arabic}\p{Script=Hebrew}]/u.test(name) ? `\u2068${name}\u2069` : name;
  return i18next.t('born', { ns: 'ui', name: isolated, date: readableBirthDate(dateOfBirth) });
}

/** As {@link readableIdentity}, where only the normalised form is known. Its accents cannot be restored. */
export function readableDisplay(display: string): string {
  const [dateOfBirth = '', ...names] = display.split(', ').reverse();
  const name = names
    .join(' ')
    .replace(/([A-Z])([A-Z]+)/g, (_, first: string, rest: string) => first + rest.toLowerCase());
  return withBirthDate(name, dateOfBirth);
}

/** “Amina Okello, born March 14, 1988” */
export function readableIdentity({ identity, display }: Named): string {
  const name = `${identity.givenNames} ${identity.surname}`.replace(/\p{Bidi_Control}/gu, '').trim();
  return display && name.includes('<') ? readableDisplay(display) : withBirthDate(name, identity.dateOfBirth);
}
