import type { IdentityInput } from '@wardkeep/protocol/internal';

/** A name and date of birth to check. The normalised form of an Arabic-script name is a code that only passports print. */
export function readableIdentity({
  identity,
  display,
}: {
  readonly identity: IdentityInput;
  readonly display: string;
}): string {
  const name = `${identity.givenNames} ${identity.surname}`.trim();
  // Isolated, or a name that runs from right to left would reverse the date.
  return /\p{Script=Arabic}/u.test(name) ? `\u2068${name}\u2069, ${display.slice(-'YYYY-MM-DD'.length)}` : display;
}
