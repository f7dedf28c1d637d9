/** A name and date of birth for people to check. */

interface Named {
  readonly identity: { readonly givenNames: string; readonly surname: string };
  /** The normalised name, which ends with the date. */
  readonly display: string;
}

/** An Arabic-script name is shown as typed, because its normalised form is a code that only passports print. */
export function readableIdentity({ identity, display }: Named): string {
  const name = `${identity.givenNames} ${identity.surname}`.replace(/\p{Bidi_Control}/gu, '').trim();
  // Isolated, or a name that runs from right to left would reverse the date.
  return /\p{Script=Arabic}/u.test(name) ? `\u2068${name}\u2069, ${display.slice(-'YYYY-MM-DD'.length)}` : display;
}
