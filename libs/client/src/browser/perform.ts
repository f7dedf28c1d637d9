/** Runs one operation in the worker. */
import { cryptoReady } from '@wardkeep/crypto/internal';
import { addEvidence } from '../claimant/add-evidence.js';
import { claimStatus } from '../claimant/claim-status.js';
import { dropClaim } from '../claimant/drop-claim.js';
import { finishRecovery } from '../claimant/finish-recovery.js';
import { openClaim } from '../claimant/open-claim.js';
import { recallGuess } from '../claimant/recall-guess.js';
import { recover, type Recovered } from '../claimant/recover.js';
import { sendEvidence } from '../claimant/send-evidence.js';
import { withdrawClaim } from '../claimant/withdraw-claim.js';
import { joinClaim } from '../executor/join-claim.js';
import { joinStatus } from '../executor/join-status.js';
import { exportPlainState, exportState, importState } from '../export-state.js';
import { findFederation } from '../find-federation.js';
import { clientContext, InputError, openFederation, type ClientContext } from '../internal/index.js';
import { join } from '../join.js';
import { changeOwnerContact } from '../owner/change-owner-contact.js';
import { changePolicy } from '../owner/change-policy.js';
import { changePolicyChecked, previewPolicyChange } from '../owner/changes/checked-policy.js';
import { previewRotation, rotateChecked } from '../owner/changes/checked-rotation.js';
import { checkIn } from '../owner/check-in.js';
import { checkInForOwner } from '../owner/check-in-for-owner.js';
import { checkUp } from '../owner/check-up.js';
import { confirmMail } from '../owner/confirm-mail.js';
import { deleteBackup } from '../owner/delete-backup.js';
import { dropEnrolment } from '../owner/drop-enrolment.js';
import { enrol } from '../owner/enrol.js';
import { fetchPolicy } from '../owner/fetch-policy.js';
import { finishEnrolments } from '../owner/finish-enrolments.js';
import { inspectVaultShares } from '../owner/inspect-vault-shares.js';
import { joinAndEnrol } from '../owner/join-and-enrol.js';
import { previewBeneficiaryChange } from '../owner/life-events/change-beneficiaries.js';
import { prepareInheritance } from '../owner/life-events/leave-backup.js';
import { endNameChange, listNameChanges, startNameChange } from '../owner/life-events/name-change.js';
import { ownerDefaults } from '../owner/life-events/owner-defaults.js';
import { nameExecutors } from '../owner/name-executors.js';
import { rehearse } from '../owner/rehearse.js';
import { testSecretPhrase } from '../owner/test-secret-phrase.js';
import { readPolicy } from '../owner/read-policy.js';
import { resumeEnrolment } from '../owner/resume-enrolment.js';
import { rotate } from '../owner/rotate.js';
import { sendMailCode } from '../owner/send-mail-code.js';
import { subscribeToPush } from '../owner/subscribe-to-push.js';
import { veto } from '../owner/veto.js';
import { listUnreachableGuardians } from '../list-unreachable-guardians.js';
import { refreshFederation } from '../refresh-federation.js';
import type { OperationName, Operations } from './operations.js';
import type { BrowserStore } from './store/browser-store.js';
import { federationView, membershipView } from './federation-view.js';
import { deviceOverview } from './views.js';

export interface CallContext extends Pick<ClientContext, 'onProgress' | 'signal'> {
  readonly store: BrowserStore;
  /** Overrides the default `fetch` transport. */
  readonly transport?: ClientContext['transport'];
  /** Receives recovered secrets before the call ends. */
  readonly onSecrets?: (secrets: Recovered['secrets']) => void;
}

/** These run one at a time across tabs, because a concurrent guess or enrolment would invalidate the first. */
const EXCLUSIVE_OPERATIONS: ReadonlySet<OperationName> = new Set([
  'joinAndEnrol',
  'enrol',
  'resumeEnrolment',
  'finishEnrolments',
  'dropEnrolment',
  'rotate',
  'rotateChecked',
  'deleteBackup',
  'openClaim',
  'joinClaim',
  'recover',
  'withdrawClaim',
  'dropClaim',
  'protectWallet',
  'restoreWallet',
  'importState',
  'forgetDevice',
]);

/** Milliseconds to wait for an exclusive operation of another tab, or for an aborted one that is still ending. */
const LOCK_WAIT_MS = 5000;

const walletCalls = () => import('../wallet/index.js');

function bindOperations(call: CallContext): Operations {
  const context = clientContext(call);
  return {
    overview: () => deviceOverview(context),
    join: async (invite) => federationView(context, await join(context, invite)),
    async findFederation(url) {
      const { membership, invite, ...addresses } = await findFederation(context, url);
      return { federation: membershipView(membership, addresses), invite };
    },
    federation: async (federationId) => federationView(context, await openFederation(context, federationId)),
    refreshFederation: async (federationId) => federationView(context, await refreshFederation(context, federationId)),
    listUnreachableGuardians: (federationId) => listUnreachableGuardians(context, federationId),
    async joinAndEnrol({ invite, secrets, identity, memorable, ...options }) {
      const [secret] = secrets;
      if (secret === undefined) throw new InputError('INPUT_INVALID', 'at least one secret is required');
      return joinAndEnrol(context, invite, secret, identity, memorable, { ...options, secrets });
    },
    lookAtVaultShares: (input) => inspectVaultShares(context, input),
    enrol: (request) => enrol(context, request),
    resumeEnrolment: (backupId, options) => resumeEnrolment(context, backupId, options),
    finishEnrolments: () => finishEnrolments(context),
    dropEnrolment: (backupId) => dropEnrolment(context, backupId),
    previewRotation: (input) => previewRotation(context, input),
    rotateChecked: (input) => rotateChecked(context, input),
    previewPolicyChange: (input) => previewPolicyChange(context, input),
    changePolicyChecked: (input) => changePolicyChecked(context, input),
    rotate: (request) => rotate(context, request),
    checkUp: (federationId) => checkUp(context, federationId),
    checkIn: (backupId, federationId) => checkIn(context, backupId, federationId),
    checkInForOwner: (backupIds, federationId) => checkInForOwner(context, backupIds, federationId),
    takePushes: (input) => subscribeToPush(context, input),
    sendMailCode: (backupId, federationId) => sendMailCode(context, backupId, federationId),
    confirmMail: (code) => confirmMail(context, code),
    veto: (input) => veto(context, input),
    nameExecutors: (executors, options) => nameExecutors(context, executors, options),
    previewBeneficiaryChange: (request) => previewBeneficiaryChange(context, request),
    prepareInheritance: (request) => prepareInheritance(context, request),
    ownerDefaults: (request) => ownerDefaults(context, request),
    startNameChange: (request) => startNameChange(context, request),
    listNameChanges: () => listNameChanges(context),
    endNameChange: (identity) => endNameChange(context, identity),
    readPolicy: (backupId, federationId) => readPolicy(context, backupId, federationId),
    fetchPolicy: (backupId, federationId) => fetchPolicy(context, backupId, federationId),
    rehearse: (request) => rehearse(context, request),
    testSecretPhrase: (test) => testSecretPhrase(context, test),
    changePolicy: (change) => changePolicy(context, change),
    changeOwnerContact: (input) => changeOwnerContact(context, input),
    deleteBackup: (backupId, federationId) => deleteBackup(context, backupId, federationId),
    joinClaim: (input) => joinClaim(context, input),
    joinStatus: (claimId) => joinStatus(context, claimId),
    openClaim: (input) => openClaim(context, input),
    claimStatus: (claimId) => claimStatus(context, claimId),
    addEvidence: (input) => addEvidence(context, input),
    sendEvidence: (claimId) => sendEvidence(context, claimId),
    async recover(input) {
      const recovered = await recover(context, { ...input, onSecrets: (secrets) => call.onSecrets?.(secrets) });
      // The page already received them through `onSecrets`.
      for (const { bytes } of recovered.secrets) bytes.wipe();
      return { ...recovered, secrets: [] };
    },
    finishRecovery: (input) => finishRecovery(context, input),
    recallGuess: (input) => recallGuess(context, input),
    withdrawClaim: (claimId) => withdrawClaim(context, claimId),
    dropClaim: (claimId) => dropClaim(context, claimId),
    protectWallet: async (request) => (await walletCalls()).protectWallet(context, request),
    restoreWallet: async (request) => (await walletCalls()).restoreWallet(context, request),
    checkWallets: async (wallets) =>
      (await walletCalls()).checkWalletsWith(context, wallets, (work) => call.store.alone(work, LOCK_WAIT_MS)),
    exportState: (passphrase) => exportState(context, passphrase),
    exportPlainState: () => exportPlainState(context),
    async importState(text, options) {
      await importState(context, text, options);
      return deviceOverview(context);
    },
    forgetDevice: () => call.store.clear(),
  };
}

/**
 * Runs an operation, under the cross-tab lock if it is exclusive.
 *
 * @throws InputError STATE_BUSY if the lock is not available in time; any error of the operation
 */
export async function perform(call: CallContext, operation: OperationName, args: readonly unknown[]): Promise<unknown> {
  await cryptoReady();
  const work = (): Promise<unknown> => {
    call.signal?.throwIfAborted();
    const operations = bindOperations(call) as unknown as Record<
      OperationName,
      (...args: readonly unknown[]) => Promise<unknown>
    >;
    return operations[operation](...args);
  };
  return EXCLUSIVE_OPERATIONS.has(operation) ? call.store.alone(work, LOCK_WAIT_MS) : work();
}
