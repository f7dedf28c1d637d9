/** Words the errors of every operation. */
import { Phrases, wording, type Wording, type WordingOptions } from './phrases.js';
import { findSharedText } from './shared-texts.js';

const memberOf = (value: unknown, name: string): unknown =>
  typeof value === 'object' && value !== null ? (value as Record<string, unknown>)[name] : undefined;

/** A guardian chooses the code of his refusal, so it must not carry his prose to her screen. */
const CODE = /^[A-Z\d_]{1,48}$/;

/**
 * Words whatever a call has thrown as the portal does: what happened, what she can do, any attempts that are left, any wait, and
 * whether her act may still take effect. It never shows the error's `message`, which is English for developers.
 *
 * @example
 * ```ts
 * await protectWallet(context, { wallet }).catch((error: unknown) => {
 *   const { title, text } = describeError(error, { language: 'es' });
 *   console.log(title, text);
 * });
 * ```
 */
export function describeError(error: unknown, options: WordingOptions = {}): Wording {
  const p = new Phrases(options.language);
  const [given, guessesLeft, retryAfterMs, dispute] = ['code', 'guessesLeft', 'retryAfterMs', 'dispute'].map((name) =>
    memberOf(error, name),
  );
  const code = typeof given === 'string' && CODE.test(given) ? given : 'UNKNOWN';
  const ofCode = p.has(`errors.${code}.title`) ? code : (findSharedText(code) ?? 'UNKNOWN');
  const key = `errors.${dispute ? 'DISPUTED' : ofCode}`;
  const goesOnAt = memberOf(dispute, 'endsAt');
  const mustWait = typeof retryAfterMs === 'number' && retryAfterMs > 0;
  return wording(
    p.say(`${key}.title`),
    memberOf(error, 'isPending') === true && p.say('wallet.mayTakeEffect'),
    typeof goesOnAt === 'number' ? p.say('wallet.goesOn', { when: p.time(goesOnAt) }) : p.say(`${key}.next`, { code }),
    typeof guessesLeft === 'number' && p.say('wallet.guessesLeft', { count: guessesLeft }),
    // Rounded up, so that the wait is over when she tries again.
    mustWait && p.say('wallet.retryWait', { wait: p.span(retryAfterMs, Math.ceil) }),
  );
}
