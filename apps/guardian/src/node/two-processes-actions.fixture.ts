import type { AdminRoute } from '@wardkeep/protocol/internal';

/** The operator actions that each two-process test performs. A new admin route has to be added to one of the tests, and here. */
export const COVERED = {
  accounts: ['createSetupCode', 'setUp', 'createOperator', 'setOperatorRole', 'resetOperator', 'disableOperator'],
  logins: ['logIn', 'setOwnMail', 'setOwnPassword', 'stepUp', 'revokeLogin', 'logOut'],
  passkeys: ['passkeyOptions', 'addPasskey', 'passkeyLoginOptions', 'logInByPasskey', 'stepUpOptions', 'removePasskey'],
  setupCodes: ['passkeySetupOptions', 'setUpPasskey'],
  ceremony: ['setNode', 'checkCard', 'propose', 'abandon', 'sign'],
  settings: [
    'setUrls',
    'moveNode',
    'findPeer',
    'signTerms',
    'createInvite',
    'revokeInvite',
    'setMail',
    'checkMail',
    'testMail',
    'setOwnLanguage',
    'setNtfy',
    'testNtfy',
    'setWebhook',
    'resumeWebhook',
  ],
  shareFiles: ['makeShareFile', 'recordShareFile', 'scheduleShareFiles'],
  copies: ['checkStorage', 'setCopies', 'copyNow', 'copyHead', 'recordDrill', 'deleteOldShareFiles', 'stopCopies'],
  cases: ['createAdmissionCode', 'practise', 'tellDeath', 'admit', 'assign', 'addNote', 'removeNote'],
  decisions: [
    'vote',
    'unlock',
    'override',
    'confirmName',
    'confirmDeath',
    'otherPerson',
    'hold',
    'match',
    'bounce',
    'matchWill',
  ],
  health: ['scrub', 'setAutomaticRepair', 'repair'],
  rollback: ['claimInstance', 'startAfresh', 'dropRenewals'],
  reshare: [
    'proposeReshare',
    'callOffReshare',
    'agreeToReshare',
    'acceptInvitation',
    'consentToReshare',
    'settleReshare',
  ],
  end: ['windDown'],
  seal: ['seal', 'unseal'],
  keySource: ['changeKeySource', 'cancelKeyChange', 'verifyKey'],
} as const satisfies Record<string, readonly AdminRoute[]>;

/** A first run and an upload live in one process, and the operator stops the guardian's other processes before a restore. */
export const SINGLE_PROCESS: readonly AdminRoute[] = [
  'setFirstRun',
  'createRestoreCode',
  'startRestore',
  'sendRestorePiece',
  'cancelRestore',
  'finishRestoreReview',
];
