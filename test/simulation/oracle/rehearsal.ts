// Promise 9: a version allows three wrong rehearsals, whoever holds the key and whatever happens between them.

const WRONG_GUESSES = 3;

/** @param earlier - Whether each of the version's evaluated rehearsals was right. */
export function expectedRehearsal(earlier: readonly boolean[], isRight: boolean): string {
  const left = WRONG_GUESSES - earlier.filter((wasRight) => !wasRight).length;
  if (left === 0) return 'used-up 0';
  return isRight ? `right ${left}` : `wrong ${left - 1}`;
}
