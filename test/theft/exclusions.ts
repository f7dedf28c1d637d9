// For every statement type, each person who could sign it, and every timer: the event that plays it, or why none does.

/** The names of events, or a reason for leaving something out. */
export type Coverage = readonly string[] | string;

const EVERY_ENDING = 'Every ending plays it.';
const NO_KEY = 'Only she and the thief have her key. Hugo shares her phone, but is honest.';
const OF_MEMBERSHIP = 'It concerns the federation and no owner key. The simulation plays it.';
const OF_RESHARE = ['every guardian is replaced'];
const WITH_VERSION = 'It is part of each enrolment and renewal.';
const WITH_RELEASE = 'It is part of each recovery on nodes, and of the probe for what a guardian would release.';
const READ_ONLY = 'It is a request or a response that no node stores.';
const REHEARSAL = 'A rehearsal releases nothing and changes no item.';
const ONLY_ASKS = 'It only gives guardians a task, and is a sign of life like a check-in.';
const ONLY_DELAYS = 'It can only delay a claim by a bounded time, which the simulation checks.';

/** By statement type: one entry for each person who could sign it, or one for the guardians. */
export const STATEMENTS: Record<string, Readonly<Record<string, Coverage>>> = {
  ...alike(['guardian-card', 'instance-claim', 'instance-acknowledgement'], 'guardians', [
    'every guardian is replaced',
    'a guardian restores an old share file',
  ]),
  ...alike(
    ['url-announcement', 'currency', 'invite', 'invite-revocation', 'winding-down', 'federation-terms', 'app-home'],
    'guardians',
    OF_MEMBERSHIP,
  ),
  ...alike(['federation-config', 'vouch'], 'guardians', OF_RESHARE),
  ...alike(
    ['proposal', 'agreement', 'batch', 'dealing', 'check', 'selection', 'freeze-call', 'freeze', 'course']
      .concat('prepared', 'vote', 'held', 'active', 'erased')
      .map((step) => `reshare-${step}`),
    'guardians',
    OF_RESHARE,
  ),
  ...alike(['reshare-answer', 'reshare-abort', 'reshare-promise', 'reshare-settlement'], 'guardians', OF_MEMBERSHIP),
  ...alike(['receipt'], 'guardians', WITH_VERSION),
  ...alike(
    ['version-dropped', 'renewal-lost'],
    'guardians',
    'It needs lost shares. The simulation plays it, without a report.',
  ),
  ...alike(['health', 'rehearsal-ticket', 'rehearsal-evaluation'], 'guardians', READ_ONLY),
  ...alike(['ticket', 'evaluation', 'release'], 'guardians', WITH_RELEASE),
  ...alike(['admission', 'match', 'certified', 'will-match'], 'guardians', EVERY_ENDING),
  'backup-match': {
    guardians: ['she has nothing but her number', 'her namesake claims', 'her namesake dies, and the notary claims'],
  },
  ...alike(['pause', 'hold'], 'guardians', ONLY_DELAYS),
  ...alike(
    ['name-confirmation', 'death-confirmation'],
    'guardians',
    'It completes an approval, which here is complete at once.',
  ),
  ...alike(['other-person'], 'guardians', 'Nobody poses as her after her death. The simulation plays that.'),
  ...alike(['death-notice'], 'guardians', 'It only informs people, and opens nothing.'),
  ...alike(['unlock'], 'guardians', 'Nobody guesses here: a claimant knows the words or does not.'),
  ...alike(['override'], 'guardians', 'An undated override keeps its former meaning, which the short histories check.'),
  vote: {
    guardians: [
      'the claim is rejected',
      'the claim is given up',
      'Ben poses as her and reports',
      'guardians override her key for Ben from a mistyped day of death, and correct that day',
    ],
  },
  'dated-override': {
    guardians: [
      ...['she reports', 'she reports too early a date', 'she reports too late a date', 'she reports a mislaid phone'],
      ...['she reports and forgets her former name', 'Ben reports her dead and her phone stolen'],
      ...[
        'Cara has the key overridden as early as possible',
        'Ben gets a date before the divorce in spite of the warning',
      ],
      'Hugo dies, and his heirs report the phone that they shared',
    ],
  },
  'override-revocation': { guardians: ['guardians correct the reports'] },

  ...Object.fromEntries(
    ['manifest', 'epoch-part', 'commit'].map((type) => [
      type,
      {
        owner: ['her wallet renews itself', 'she rewrites her will for Dina', 'her laptop enrols a seed'].concat(
          'her tablet enrols her savings with a key of its own',
          ...['she drops her sentence', 'she adds a sentence', 'her wallet updates itself unattended'],
        ),
        thief: ['he replaces her wallet', 'he replaces her wallet and keeps Cara', 'he replaces her will'].concat(
          ...['he replaces her seed', 'he shuts heirs out', 'he renames her wallet'],
          ...['he replaces her wallet by name, with her number', 'he replaces her wallet by name, with his number'],
        ),
        others: [
          'her phone’s next holder enrols and reports it',
          'her namesake enrols',
          'a stranger plants a backup with her number',
          'a stranger plants a backup with her number, and names himself',
        ],
      },
    ]),
  ),
  policy: {
    owner: ['she names Dina', 'she names Cara', 'she answers her new phone’s questions'].concat(
      'she adds a granddaughter',
      'she has left her wallet to her relative, but years later',
      'her will named Ben beside Cara until the divorce',
    ),
    thief: ['he names himself', 'he adds himself', 'he names himself in her will', 'he names himself in her old will'],
    others: NO_KEY,
  },
  deletion: {
    owner: ['she deletes her wallet', 'she deletes her will'],
    thief: ['he deletes her wallet', 'he deletes her will'],
    others: NO_KEY,
  },
  'erasure-request': { owner: ONLY_ASKS, thief: ONLY_ASKS, others: NO_KEY },
  erasure: {
    guardians: [
      'she has guardians erase what she closed',
      'he has guardians erase what he closed, with his own passport',
    ],
  },
  'check-in': { owner: 'Like each of her changes, it is a sign of life.', thief: ['he checks in'], others: NO_KEY },
  veto: {
    owner: ['she vetoes'],
    thief: ['he vetoes'],
    others: 'Another owner’s veto stops only his own items, which the simulation checks.',
  },
  claim: {
    owner: ['she recovers', 'she claims, and waits'],
    thief: EVERY_ENDING,
    others: ['Cara claims', 'Cara continues her claim', 'Ben continues Cara’s claim'],
  },
  withdraw: {
    owner: ['the claim is withdrawn'],
    thief: 'His claims carry no report, so their end changes nothing.',
    others: ['the claim is withdrawn'],
  },
  'owner-key': {
    owner: ['she recovers', 'she recovers without renewing', 'she opens a seed that is not hers'],
    // If he poses as her, the judge fails after a report. Before one, he has deceived q guardians.
    thief: [
      'he recovers her wallet under his own name',
      'he reports her phone as his, and recovers her wallet under his own name',
    ],
    others: ['a stranger hands a planted backup to her key and reports it'],
  },
  'will-owner-key': {
    owner: ['she takes over her will'],
    thief:
      'He would have to deceive q guardians twice. The simulation and `dispute.spec.ts` check that he then inherits nothing.',
    others: 'As for the thief.',
  },
  ...forAnyone(['attempt-request', 'release-request'], WITH_RELEASE),
  ...forAnyone(['check-up-request', 'claim-query', 'rehearsal-query'], READ_ONLY),
  ...forAnyone(['rehearsal-request', 'rehearsal-proof'], REHEARSAL),
  ...forAnyone(['evidence'], 'Guardians judge it, and here they always believe it.'),
  ...forAnyone(['join'], 'The conditions here name one heir, who needs nobody else.'),
};

const PASSING = ['8 days pass', '35 days pass', '130 days pass'];
const OF_CONDITIONS = 'It bounds conditions that nobody sets here.';
const OF_MAIL = 'It only decides when a message is sent.';
const OF_PERSONAL_DATA = 'It erases names and documents of ended claims, which happens on nodes as time passes.';
const OF_STAGING = 'Enrolments here are never interrupted. The interruption sweep does that.';

/** By the name of each period in `LIMITS`. */
export const TIMERS: Record<string, Coverage> = {
  ...each(
    ['recoveryDelay', 'inheritanceWaiting', 'override', 'overrideForHeirs', 'ownerChange', 'claimLifetime'],
    PASSING,
  ),
  ...each(['looserInheritance', 'withdrawn', 'undecidedClaim', 'ready', 'continued', 'lastNotice'], PASSING),
  ...each(['matchedWill'], ['she takes over her will']),
  ...each(
    ['shortestWaiting', 'shortestQuorumWaiting', 'longestWaiting', 'shortestSilence', 'notBefore'],
    OF_CONDITIONS,
  ),
  ...each(['longSilence', 'hold', 'pause'], ONLY_DELAYS),
  ...each(['unadmittedClaim'], 'Every claim here is admitted at once.'),
  ...each(['deathNotice', 'deathNoticeRest', 'reminder', 'firstReminder', 'windingDownSilence'], OF_MAIL),
  ...each(['kept', 'keptReleased'], OF_PERSONAL_DATA),
  ...each(['restartNotice', 'afresh'], 'It follows a fire, which can forget a report. The threat model accepts that.'),
  ...each(['receiptedStaging', 'staging', 'inviteHold', 'inviteTurn'], OF_STAGING),
  ...each(['afterFirstHome', 'homeHandover'], 'The app’s home decides no release. The simulation moves it.'),
  ...each(['clockSkew'], 'All clocks are right here. The simulation sets them wrong.'),
};

function alike(types: readonly string[], signer: string, coverage: Coverage) {
  return Object.fromEntries(types.map((type) => [type, { [signer]: coverage }]));
}

function forAnyone(types: readonly string[], coverage: Coverage) {
  return Object.fromEntries(types.map((type) => [type, { owner: coverage, thief: coverage, others: coverage }]));
}

function each(names: readonly string[], coverage: Coverage) {
  return Object.fromEntries(names.map((name) => [`${name}Seconds`, coverage]));
}
