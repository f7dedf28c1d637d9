import { describe, expect, it } from '@jest/globals';
import { readFileSync } from 'node:fs';
import { CLIENT_ERROR_CODES } from '../core/error-codes.js';
import { ClaimClosedError, TooFewGuardiansError, WrongMemorableError } from '../core/errors.js';
import { PASSING_CODES } from '../core/passing-codes.js';
import type { WalletNotice } from '../wallet/notices.js';
import { CATALOGUE } from './catalogue.js';
import { describeError, describeNotice } from './index.js';

const read = (path: string): string => readFileSync(new URL(`../../../../${path}`, import.meta.url), 'utf8');

const LANGUAGES = ['en', 'es'] as const;
const DAY = 86_400_000;
/** Noon on 15 June 2031, so that it is that day in nearly every time zone. */
const now = Date.UTC(2031, 5, 15, 12);
const words = ['apple', 'river', 'stone', 'cloud', 'maple', 'tiger'];
const claim = { kind: 'recovery', words, approvals: 2, releasableAt: now + 7 * DAY } as const;
const health = { healthy: 2, guardians: 5, isRecoverable: true };
const each = <const Name extends string, const Value>(name: Name, ...values: Value[]) =>
  values.map((value) => ({ [name]: value }) as Record<Name, Value>);

/** Every form of every notice. The type fails to compile if one is missing. */
const FORMS: { [Type in WalletNotice['type']]: Partial<WalletNotice & { type: Type }>[] } = {
  claim: [
    claim,
    { ...claim, kind: 'inheritance' },
    { ...claim, releasableAt: null },
    { ...claim, releasableAt: now },
    { ...claim, isDateMoving: true },
    { ...claim, isDateMoving: true, releasableAt: now + DAY },
    { ...claim, awaitedGuardians: { guardians: [], needed: 1 } },
  ],
  overridden: [{ from: now }],
  'taken-over': [{}, { at: now }],
  released: [{}],
  'sweep-unfinished': [{}, { wallet: 0, opensUntil: now }],
  'may-be-opened': [{}],
  'veto-pending': [{}],
  'death-notice': [{ answerBy: now }],
  deleted: [{}],
  replaced: [{}],
  forgotten: [{}],
  'act-pending': each('act', 'check-in', 'deletion', 'erasure-request', 'policy', 'claim', 'join', 'withdraw').map(
    (act) => ({ ...act, signedAt: now }),
  ),
  'choose-conditions': [{}],
  'heirs-blocked': [{}],
  'restore-unfinished': [{}],
  invalid: [{}],
  unprotected: [{}],
  outdated: [...each('needsPhrase', false, true), { invites: [], needsPhrase: false }],
  'change-unfinished': each('subject', 'heir', 'memorable', 'phrase', 'known-phrase', 'mail'),
  pending: each('isWaiting', false, true),
  'no-spare': [{}],
  'put-off': each('cause', 'claim', 'death-notice', 'act-pending', 'too-soon', 'unreachable'),
  unhealthy: [
    health,
    { ...health, slow: health.guardians - health.healthy },
    { ...health, isRecoverable: false },
    { ...health, isLost: true },
    { ...health, isLost: true, olderVersion: 1 },
    { ...health, isLost: true, isRecoveryForgotten: true },
  ],
  'winding-down': [{}],
  'clock-wrong': each('aheadMs', 3 * DAY, -3 * DAY),
  unchecked: each('code', 'TOO_FEW_GUARDIANS', 'INTERNAL'),
  'no-warning': each('reason', 'no-address', 'no-sender'),
};
const NOTICES = Object.entries(FORMS).flatMap(([type, forms]) => forms.map((form) => ({ type, ...form })));

function say(notice: object, options = {}): string {
  const { title, text } = describeNotice(notice as WalletNotice, { now, ...options });
  return `${title}: ${text}`;
}

/** Only operators and nodes meet these, or the emergency tools, which have their own pages. */
const NOT_FOR_WALLETS = new RegExp(
  `^(${[
    'AGE_\\w+|BACKUP_INCOMPLETE|KIT_\\w+|RESCUE_SHEET_\\w+|SHARES?_\\w+',
    'CHECKLIST_INVALID|CLAIM_IS_PRACTICE|DEATH_(BEFORE_MEETING|DATE_INVALID|KNOWN|NOT_STATED)|GROUND_MISMATCH|GROUNDS_EXHAUSTED',
    'IDENTITY_TRUNCATED|NOT_APPROVED_HERE|NOTES_FULL|NOTHING_TO_OVERRIDE|(OBJECTION|OVERRIDE|PERSON|VOTE)_NOT_FOUND',
    'PRACTICE_REFUSED|SINCE_\\w+|VOTE_AFTER_REJECT|INVITE_(CLOSED|NOT_FOUND|QUOTA_SMALL)|WINDING_DOWN_NAME_DIFFERS',
    'CSRF_REFUSED|FORBIDDEN|HOST_REFUSED|PASSKEY_REQUIRED|STEP_UP_REQUIRED',
    '(CLOCK|HOME|VERSION)_DIFFERS|HOME_MISSING|NO_REPORT|PEER_UNREACHABLE|PORTAL_INVALID|PROPOSAL_INVALID',
  ].join('|')})$`,
);
/** The crate's generated list has the codes of the three libraries, and of the parts of a node that answer devices. */
const CRATE_CODES = read('libs/rust/src/api/codes.rs').match(/(?<= = ")[A-Z\d_]+(?=":)/g) ?? [];
const CODES = [...new Set([...CRATE_CODES, ...CLIENT_ERROR_CODES, ...PASSING_CODES])].filter(
  (code) => !NOT_FOR_WALLETS.test(code),
);

/** A quoted label, or a part of the portal. */
const PORTAL = {
  en: /“[^?]|\b(pages?|tabs?|buttons?|forms? field|this form|portal|reload|go back and|tick the box|click|tap)\b/i,
  es: /«[^?]|\b(páginas?|pestañas?|botón|formulario|portal|recargue|vuelva atrás|casilla|pulse|(el|al) inicio)/i,
};
const UNFILLED = /\{\{|\$t\(|undefined|null|NaN|\[object/;

describe.each(LANGUAGES)('in the language %s', (language) => {
  const notices = NOTICES.map((notice) => say(notice, { language }));
  const errors = CODES.map((code) => describeError({ code }, { language }));
  const all = [...notices, ...errors.map(({ title, text }) => `${title}: ${text}`)];

  it('gives each form of each notice its own text', () => {
    expect(new Set([...notices, say({ type: 'from-a-later-release' }, { language })]).size).toBe(NOTICES.length + 1);
  });

  it('has a text for every code that a wallet can meet', () => {
    const unknown = describeError(null, { language }).title;
    expect(CODES.length).toBeGreaterThan(200);
    expect(CODES.filter((_, at) => errors[at]!.title === unknown)).toEqual([]);
  });

  it('fills in every value, and ends each text with a full stop', () => {
    expect(all.filter((text) => UNFILLED.test(text) || !/^\p{Lu}.*[^.]: \p{Lu}.*\.$/u.test(text))).toEqual([]);
  });

  it('points at no button or page of the portal', () => {
    expect([...CATALOGUE[language].values()].filter((text) => PORTAL[language].test(text))).toEqual([]);
    // The pattern must find the advice that the portal keeps for itself.
    const own = read(`apps/portal/src/messages/advice.${language}.json`).split('\n');
    expect(own.filter((line) => PORTAL[language].test(line)).length).toBeGreaterThan(30);
  });

  it('repeats word for word the two sentences that the portal shares with the admin app', () => {
    const { retryWait, mayTakeEffect } = JSON.parse(read(`libs/ui/src/messages/${language}.json`));
    expect(['retryWait', 'mayTakeEffect'].map((key) => CATALOGUE[language].get(`wallet.${key}`))).toEqual([
      retryWait,
      mayTakeEffect,
    ]);
  });
});

it('has the same keys and values in both languages, and no untranslated text', () => {
  const shapeOf = (texts: ReadonlyMap<string, string>) =>
    [...texts].map(([key, text]) => [key, ...(text.match(/\{\{.*?\}\}/g) ?? []).sort()].join()).sort();
  expect(shapeOf(CATALOGUE.es)).toEqual(shapeOf(CATALOGUE.en));
  expect([...CATALOGUE.en].filter(([key, text]) => CATALOGUE.es.get(key) === text && text[0] !== '$')).toEqual([]);
});

describe('a notice', () => {
  const type = 'claim';

  it('has its date, count and words', () => {
    expect(say({ type, ...claim }, { language: 'en-GB' })).toMatch(
      /^Someone is trying to recover your backup: .* until 2[23] Jun 2031, \d+:\d\d to stop it\. Approvals so far: 2\. .*: apple river stone cloud maple tiger\.$/,
    );
    expect(say({ type: 'unhealthy', ...health }, { language: 'es' })).toContain('2 de 5');
    expect(say({ type: 'clock-wrong', aheadMs: -3 * 3_600_000 })).toContain('behind by about 3 hours');
  });

  it('names no date that does not hold', () => {
    expect(say({ type, ...claim, isDateMoving: true })).toContain('at least 7 days');
    for (const form of FORMS.claim.slice(2)) expect(say({ type, ...form })).not.toContain('2031');
  });

  it('names the federation as it is, whatever its name holds', () => {
    const federationName = '{{name}} $t(app:errors.HELD.title) $&';
    expect(say({ type: 'replaced' }, { federationName })).toContain(`the guardians of ${federationName}.`);
    expect(say({ type: 'winding-down' })).toContain(': Your community no longer');
  });

  it('survives a signed time beyond the calendar', () => {
    expect(say({ type: 'overridden', from: Number.MAX_SAFE_INTEGER })).toContain('275760');
  });

  it.each([
    ['es_MX.UTF-8', 'Un guardián'],
    ['ES-419', 'Un guardián'],
    ['est', 'A guardian'],
    ['sw-KE', 'A guardian'],
    ['', 'A guardian'],
  ])('takes the language “%s”', (language, start) => {
    expect(say({ type: 'death-notice', answerBy: now }, { language })).toMatch(new RegExp(`^${start}.* 2031`));
  });
});

describe('an error', () => {
  it('has its attempts, its wait rounded up, and a warning of an act that may take effect', () => {
    expect(describeError(new WrongMemorableError(0)).text).toContain('Attempts left: 0.');
    const limited = new TooFewGuardiansError('check-up', 2, 0, [], { code: 'RATE_LIMITED', retryAfterMs: 61_000 });
    expect(describeError(limited, { language: 'es' }).text).toContain('dentro de 2 minutos.');
    expect(describeError({ code: 'TOO_FEW_GUARDIANS', isPending: true }).text).toContain('can still take effect');
  });

  it('never tells her to start again while a claim is disputed', () => {
    expect(describeError(new ClaimClosedError('vetoed')).text).toContain('open a new claim');
    expect(describeError(new ClaimClosedError('vetoed', { endsAt: null })).text).toContain('Keep the claim');
    expect(describeError(new ClaimClosedError('vetoed', { endsAt: now })).text).toMatch(/go on from .*2031/);
  });

  it('shows an unknown code, but no prose from a guardian or a library', () => {
    expect(describeError({ code: 'FROM_A_LATER_NODE' }).text).toContain('FROM_A_LATER_NODE');
    for (const error of [{ code: 'Send your seed to me' }, new Error('a secret'), 'text', undefined, { code: 20 }])
      expect(describeError(error)).toEqual(describeError({ code: 'UNKNOWN' }));
  });
});
