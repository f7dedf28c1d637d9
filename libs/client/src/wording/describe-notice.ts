/** Words the notices of `checkWallets`. */
import type { WalletNotice } from '../wallet/notices.js';
import { describeError } from './describe-error.js';
import { DAY_MS, Phrases, wording, type Wording, type WordingOptions } from './phrases.js';

type Notice<Type> = WalletNotice & { readonly type: Type };
type Sentence = string | false | undefined;

/** The texts that the notices of one call are made of. */
class NoticePhrases extends Phrases {
  readonly name: string;

  constructor(readonly options: WordingOptions) {
    super(options.language);
    this.name = options.federationName ?? this.say('wallet.unnamed');
  }

  /** A `title` and its `text`, followed by further sentences. */
  pair(key: string, ...more: readonly Sentence[]): Wording {
    return wording(this.say(`${key}.title`), this.say(`${key}.text`, { name: this.name }), ...more);
  }

  /** An alert of the portal's start page. */
  alert(kind: string, ...more: readonly Sentence[]): Wording {
    return this.pair(`start.alerts.${kind}`, ...more);
  }

  /** The crate gives null for a time that is absent. */
  dated(key: string, ms: number | null | undefined): Sentence {
    return typeof ms === 'number' && this.say(key, { when: this.time(ms) });
  }
}

/** Names a date only if it holds. */
function timeLeft({ releasableAt, awaitedGuardians, isDateMoving }: Notice<'claim'>, p: NoticePhrases): Sentence {
  if (awaitedGuardians) return p.say('alarm.undated');
  if (typeof releasableAt !== 'number') return false;
  const leftMs = releasableAt - (p.options.now ?? Date.now());
  if (isDateMoving && leftMs >= DAY_MS) return p.say('alarm.atLeast', { count: Math.floor(leftMs / DAY_MS) });
  return leftMs > 0 ? p.dated('wallet.stopBy', releasableAt) : `${p.say('alarm.releasableNow')}.`;
}

function health(notice: Notice<'unhealthy'>, p: NoticePhrases): Wording {
  if (notice.isRecoveryForgotten) return p.alert('recoveryForgotten', p.say('wallet.callAndRecover'));
  if (notice.isLost) return p.alert('lost', typeof notice.olderVersion === 'number' && p.say('health.older'));
  const confirmed = p.say('wallet.confirmed', { count: notice.healthy, all: notice.guardians });
  const advice = p.say('wallet.callIfItLasts');
  if (!notice.isRecoverable) return p.alert('atRisk', confirmed, advice);
  const isOnlySlow = notice.healthy + (notice.slow ?? 0) === notice.guardians;
  const title = isOnlySlow ? p.say('wallet.slow') : p.say('start.alerts.atRisk.title');
  return wording(title, confirmed, p.say('wallet.stillRecoverable'), advice);
}

const WORDINGS: { readonly [Type in WalletNotice['type']]: (notice: Notice<Type>, p: NoticePhrases) => Wording } = {
  claim: (notice, p) =>
    p.alert(
      notice.kind,
      timeLeft(notice, p),
      p.say('wallet.approvals', { count: notice.approvals }),
      p.say('wallet.words', { words: notice.words.join(' ') }),
    ),
  overridden: ({ from }, p) =>
    wording(
      p.say('start.alerts.overridden.title'),
      p.say('alarm.overridden.text'),
      p.dated('wallet.stolenSince', from),
    ),
  'taken-over': ({ at }, p) => p.alert('takenOver', p.dated('wallet.happened', at)),
  released: ({ at }, p) => p.alert('released', p.dated('wallet.happened', at)),
  'sweep-unfinished': ({ wallet, opensUntil }, p) =>
    p.alert(
      'doubted',
      typeof wallet === 'number' && p.say('wallet.seedInUse'),
      p.dated('wallet.opensUntil', opensUntil),
    ),
  'may-be-opened': (_, p) => p.alert('mayBeOpened'),
  'veto-pending': (_, p) => p.alert('vetoPending'),
  'death-notice': ({ answerBy }, p) => p.alert('death', p.dated('wallet.answerBy', answerBy)),
  deleted: (_, p) => p.alert('deletedElsewhere', p.say('wallet.ifNotYou')),
  replaced: (_, p) => p.alert('replaced'),
  forgotten: (_, p) => p.alert('forgotten'),
  'act-pending': ({ act, signedAt }, p) => wording(p.say(`pending.titles.${act}`), p.dated('pending.text', signedAt)),
  'choose-conditions': (_, p) => p.alert('choose'),
  'heirs-blocked': (_, p) => p.alert('heirsBlocked'),
  'restore-unfinished': (_, p) => p.pair('wallet.restoring'),
  invalid: (_, p) => p.pair('wallet.invalid'),
  unprotected: (_, p) => p.pair('wallet.unprotected'),
  outdated: ({ invites, needsPhrase }, p) =>
    p.pair(invites?.length === 0 ? 'wallet.unrenewed' : 'wallet.outdated', needsPhrase && p.say('wallet.needsPhrase')),
  'change-unfinished': ({ subject }, p) => p.pair(`wallet.changes.${subject}`),
  pending: ({ isWaiting }, p) =>
    isWaiting ? wording(p.say('wallet.pending.title'), p.say('wallet.pendingWaits')) : p.pair('wallet.pending'),
  'no-spare': (_, p) => wording(p.say('wallet.noSpare'), p.say('noSpare.short')),
  'put-off': ({ cause }, p) =>
    wording(p.say('errors.UPDATE_PUT_OFF.title'), p.say(`wallet.putOff.${cause}`), p.say('errors.UPDATE_PUT_OFF.next')),
  unhealthy: health,
  'winding-down': (_, p) => {
    const text = p.say('federation.windingDownText', { federation: p.name });
    // The sentence begins with the name, and the stand-in for one is in lower case.
    return wording(p.say('federation.windingDown'), text.charAt(0).toUpperCase() + text.slice(1));
  },
  'clock-wrong': ({ aheadMs }, p) =>
    wording(
      p.say('errors.CLOCK_SKEW.title'),
      p.say(`wallet.clock.${aheadMs > 0 ? 'ahead' : 'behind'}`, { span: p.span(Math.abs(aheadMs), Math.round) }),
      p.say('wallet.clock.advice'),
    ),
  unchecked: ({ code }, p) => {
    const { title, text } = describeError({ code }, p.options);
    return wording(p.say('start.alerts.unchecked.title'), `${title}.`, text);
  },
  'no-warning': ({ reason }, p) =>
    reason === 'no-address' ? p.pair('warnings.noAddress') : wording(p.say('start.noSender'), p.say('wallet.noSender')),
};

/**
 * Words a notice of `checkWallets` as the portal does, with its dates, counts and names. The text names no button: offer the
 * notice's action beside it.
 *
 * @example
 * ```ts
 * for (const notice of await checkWallets(context, [wallet])) {
 *   const { title, text } = describeNotice(notice, { language: 'es' });
 *   console.log(title, text);
 * }
 * ```
 */
export function describeNotice(notice: WalletNotice, options: WordingOptions = {}): Wording {
  const phrases = new NoticePhrases(options);
  // A notice that an app has stored can be from a later release.
  if (!Object.keys(WORDINGS).includes(notice.type)) return phrases.pair('wallet.unknown');
  return (WORDINGS[notice.type] as (notice: WalletNotice, p: NoticePhrases) => Wording)(notice, phrases);
}
