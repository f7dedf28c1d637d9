/** Performs one operation in the worker. */
import { cryptoReady } from '@wardkeep/crypto';
import { changeOwnerContact } from '../change-owner-contact.js';
import { checkIn } from '../check-in.js';
import { takePushes } from '../take-pushes.js';
import { checkUp } from '../check-up.js';
import { claimStatus } from '../claim-status.js';
import {
  clientContext,
  exportPlainState,
  exportState,
  importState,
  InputError,
  openFederation,
  type ClientContext,
} from '../core/index.js';
import { confirmMail, sendMailCode } from '../confirm-mail.js';
import { deleteBackup } from '../delete-backup.js';
import { dropClaim } from '../drop-claim.js';
import { dropEnrolment, enrol, resumeEnrolment } from '../enrol.js';
import { lookAtVaultShares } from '../enrolment/vault-shares.js';
import { findFederation } from '../find-federation.js';
import { join } from '../join.js';
import { joinAndEnrol } from '../join-and-enrol.js';
import { joinClaim } from '../join-claim.js';
import { joinStatus } from '../join-status.js';
import { nameExecutors } from '../name-executors.js';
import { openClaim } from '../open-claim.js';
import { changePolicy, fetchPolicy, readPolicy } from '../plan.js';
import { refreshFederation } from '../refresh.js';
import { recover, type Recovered } from '../recover.js';
import { rotate } from '../rotate.js';
import { addEvidence, sendEvidence } from '../send-evidence.js';
import { veto } from '../veto.js';
import { withdrawClaim } from '../withdraw-claim.js';
import type { OperationName, Operations } from './operations.js';
import type { BrowserStore } from './store/browser-store.js';
import { overviewOf, viewOf, viewOfMembership } from './views.js';

/** What a call brings with it. */
interface CallContext extends Pick<ClientContext, 'onProgress' | 'signal'> {
  readonly store: BrowserStore;
  /** Replaces the transport of browsers. */
  readonly transport?: ClientContext['transport'];
  /** Told of recovered secrets before the call ends. */
  readonly onSecrets?: (secrets: Recovered['secrets']) => void;
}

/** The operations that run one at a time for all tabs: a second guess or enrolment at once would only spoil the first. */
const ALONE: ReadonlySet<OperationName> = new Set([
  'joinAndEnrol',
  'enrol',
  'resumeEnrolment',
  'dropEnrolment',
  'rotate',
  'deleteBackup',
  'openClaim',
  'joinClaim',
  'recover',
  'withdrawClaim',
  'dropClaim',
  'importState',
  'forgetDevice',
]);

/** How long an operation waits for one that another tab runs, or that was given up and is still ending, milliseconds. */
const TURN_MS = 5000;

/** Every operation over a context of its own. */
function operationsOf(call: CallContext): Operations {
  const context = clientContext(call);
  return {
    overview: () => overviewOf(context),
    join: async (invite) => viewOf(context, await join(context, invite)),
    async findFederation(url) {
      const { membership, invite, ...places } = await findFederation(context, url);
      return { federation: viewOfMembership(membership, places), invite };
    },
    federation: async (federationId) => viewOf(context, await openFederation(context, federationId)),
    refreshFederation: async (federationId) => viewOf(context, await refreshFederation(context, federationId)),
    async joinAndEnrol({ invite, secrets, identity, memorable, ...options }) {
      const [secret] = secrets;
      if (secret === undefined) throw new InputError('INPUT_INVALID', 'secrets must be one at least');
      return joinAndEnrol(context, invite, secret, identity, memorable, { ...options, secrets });
    },
    lookAtVaultShares: (input) => lookAtVaultShares(context, input),
    enrol: (request) => enrol(context, request),
    resumeEnrolment: (backupId, options) => resumeEnrolment(context, backupId, options),
    dropEnrolment: (backupId) => dropEnrolment(context, backupId),
    rotate: (request) => rotate(context, request),
    checkUp: (federationId) => checkUp(context, federationId),
    checkIn: (backupId, federationId) => checkIn(context, backupId, federationId),
    takePushes: (input) => takePushes(context, input),
    sendMailCode: (backupId, federationId) => sendMailCode(context, backupId, federationId),
    confirmMail: (code) => confirmMail(context, code),
    veto: (input) => veto(context, input),
    nameExecutors: (executors, options) => nameExecutors(context, executors, options),
    readPolicy: (backupId, federationId) => readPolicy(context, backupId, federationId),
    fetchPolicy: (backupId, federationId) => fetchPolicy(context, backupId, federationId),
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
      // The page has them already.
      for (const { bytes } of recovered.secrets) bytes.wipe();
      return { ...recovered, secrets: [] };
    },
    withdrawClaim: (claimId) => withdrawClaim(context, claimId),
    dropClaim: (claimId) => dropClaim(context, claimId),
    exportState: (passphrase) => exportState(context, passphrase),
    exportPlainState: () => exportPlainState(context),
    async importState(text, options) {
      await importState(context, text, options);
      return overviewOf(context);
    },
    forgetDevice: () => call.store.clear(),
  };
}

/**
 * Performs one operation.
 *
 * @param call - what it brings with it
 * @param operation - its name
 * @param args - its arguments
 * @throws InputError STATE_BUSY when another tab performs one that must run alone; whatever the operation throws
 */
export async function perform(call: CallContext, operation: OperationName, args: readonly unknown[]): Promise<unknown> {
  await cryptoReady();
  const work = (): Promise<unknown> => {
    call.signal?.throwIfAborted();
    const operations = operationsOf(call) as unknown as Record<
      OperationName,
      (...args: readonly unknown[]) => Promise<unknown>
    >;
    return operations[operation](...args);
  };
  return ALONE.has(operation) ? call.store.alone(work, TURN_MS) : work();
}
