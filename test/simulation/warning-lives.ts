// Scripted lives about the owner's mail, and what she can do with it alone.
import { passMinutes } from './commands/fire.js';
import * as the from './commands/index.js';
import { enrolledNameOf } from './people.js';
import { concludeClaims } from './random-life.js';
import type { Script } from './run-life.js';
import {
  addWill,
  enrol,
  enrolWill,
  inherit,
  on,
  opened,
  QUORUM,
  replace,
  script,
  type Step,
  terms,
  veto,
  wait,
} from './script-steps.js';

const mail = 'ada.home@example.org';
const claim = on('Ada', the.claimAsOwner, QUORUM);
const impostor = on('Ada', the.claimAsImpostor, QUORUM);
const pause = (by: 'link' | 'call', first = 0) => on('Ada', the.pause, { by, first });
const justBefore = on('Ada', the.awaitDeadline, { side: 'before' });

/** How many mails with such a subject she has had. */
const hasMail =
  (wanted: RegExp, least: number, most = least): Step =>
  async (life) => {
    await passMinutes(2);
    const sent = life.federation.site.network.mail.filter(({ to, subject }) => to === mail && wanted.test(subject));
    if (sent.length < least || sent.length > most)
      life.fail('mail', `she got ${sent.length} mails: ${sent.map(({ subject }) => subject).join('; ')}`);
  };

/** Unlike `reportDeath`, it does not wait for every guardian to be up. */
const reportDeath: Step = async (life) => {
  await life.federation.up[0]!.operate('POST', '/death-notices', { identity: enrolledNameOf(life.owners[0]!) });
  await life.settle();
};

export const WARNING_LIVES: Readonly<Record<string, Script>> = {
  'newcomer-after-release': script(
    '2-of-3',
    enrolWill('Ada'),
    on('Ada', the.die),
    inherit('Ada'),
    wait(31),
    on('Ada', the.recover, { isDefault: true, isAll: true }),
    replace(2),
    wait(8),
  ),
  'renewed-soon-after-recovery': script(
    '2-of-3',
    on('Ada', the.enrol, { terms: terms({ mail }), withWill: false }),
    claim,
    wait(2),
    on('Ada', the.recover, { isDefault: false, isAll: true }),
    on('Ada', the.renew, terms({ mail })),
    hasMail(/Your backup was released/, 1, 3),
    hasMail(/was replaced/, 0),
    on('Ada', the.renew, terms({ mail })),
    hasMail(/was replaced/, 3),
  ),
  'paused-from-another-browser': script(
    '3-of-4',
    enrol('Ada'),
    on('Ada', the.loseDevice),
    impostor,
    pause('link'),
    wait(7),
    on('Ada', the.withdrawApproval, { first: 0 }),
    on('Ada', the.reject, { first: 0 }),
    wait(2),
  ),
  'rejection-alerts-the-others': script('2-of-3', enrol('Ada'), impostor, on('Ada', the.reject, { first: 0 })),
  'thief-pauses-twice': script(
    '2-of-3',
    enrol('Ada'),
    addWill('Ada', { delayDays: 3 }),
    claim,
    pause('link'),
    wait(6),
    replace(2),
    pause('call', 2),
    justBefore,
    concludeClaims,
    opened([1, 2]),
  ),
  'paused-shortly-before-expiry': script(
    '2-of-3',
    enrol('Ada'),
    on('G1', the.saveShareFile),
    claim,
    wait(29),
    pause('call'),
    on('G1', the.restore),
    justBefore,
    wait(25),
    concludeClaims,
    opened([1]),
  ),
  'pause-is-no-sign-of-life': script(
    '2-of-3',
    enrolWill('Ada', { silenceDays: 60 }),
    wait(70),
    inherit('Ada'),
    pause('link'),
    justBefore,
    concludeClaims,
    opened([1]),
  ),
  'will-take-over-paused': script(
    '2-of-3',
    enrol('Ada'),
    on('Ada', the.addItem, { terms: terms(), withWill: true, form: 'will' } as const),
    claim,
    pause('link'),
    concludeClaims,
    on('Ada', the.takeOverWills, { when: 'before' }),
    on('Ada', the.takeOverWills, { when: 'after' }),
  ),
  'veto-on-one-of-two-devices': script(
    '2-of-3',
    enrolWill('Ada', { mail }),
    on('Ada', the.addDevice, { terms: terms({ mail, delayDays: 3 }), withWill: true }),
    impostor,
    veto('Ada'),
    wait(1),
    wait(1),
    wait(2),
  ),
  'newcomers-after-her-recovery': script(
    '2-of-3',
    enrolWill('Ada', { mail }),
    claim,
    concludeClaims,
    wait(25),
    replace(2),
    wait(1),
    wait(1),
  ),
  'newcomers-warn-of-running-wait': script(
    '2-of-3',
    enrolWill('Ada', { mail, delayDays: 20 }),
    impostor,
    wait(2),
    replace(2),
    hasMail(/have approved/, 2, 5),
  ),
  'mail-of-an-ordinary-recovery': script(
    '3-of-5',
    enrolWill('Ada', { mail }),
    addWill('Ada', { mail, delayDays: 3 }),
    addWill('Ada', { mail, delayDays: 20 }),
    on('Ada', the.claimAsOwner, { by: 'one', first: 0 } as const),
    wait(1),
    on('Ada', the.approve, QUORUM),
    concludeClaims,
    ...[1, 1, 35, 1].map(wait),
    opened([1, 2, 3]),
    hasMail(/./, 5, 2 * 5 + 3),
  ),
  'three-quiet-years': script(
    '2-of-3',
    enrolWill('Ada', { mail }),
    addWill('Ada', { mail }),
    ...[370, 1, 1, 363, 1, 1, 363, 1, 1].map(wait),
    hasMail(/./, 3),
  ),
  'death-notice-heard-late': script(
    '2-of-3',
    enrolWill('Ada', { mail }),
    on('G3', the.goOffline),
    reportDeath,
    wait(1),
    on('Ada', the.checkIn),
    wait(1),
    on('G3', the.comeBack),
    wait(1),
    hasMail(/death was reported/, 2),
  ),
};
