/**
 * Test support: federations with known keys, a fake clock, seeded randomness and faulty nodes. Not for production:
 * nothing here is random or constant-time.
 */
import { cryptoReady } from '@wardkeep/crypto/internal';
import './matchers.js';

export { EPOCHS, movedFederation, moveOf, type BuildFederation } from './epochs.js';
export { FakeClock } from './fake-clock.js';
export { delay, drop, dropResponse, flip, flipCharacter, lie, replay, withFaults, type Fault } from './faults.js';
export { buildFederation, guardianAt, majorityOf, type FederationChoices, type TestFederation } from './federation.js';
export { fedimintInvite, type TestInvite } from './fedimint-invites.js';
export { type CodedErrorClass, mutatedBytes, mutatedText, outcomesOf, requireCode } from './fuzz.js';
export { claimGeneration, nextGeneration, withTerms } from './generations.js';
export { announceUrls, buildGuardian, type TestGuardian } from './guardian.js';
export { agreeConfig, commitTo, nextEpoch, quorumOf, type AgreedConfig, type EpochChoices } from './next-epoch.js';
export { originOf } from './origins.js';
export { openParcels, reshare, type HeldBackup, type Reshared } from './reshare.js';
export { addressesOf, inMemoryNodes, type InMemoryNodes } from './in-memory-nodes.js';
export { MEMORY_STORAGE_FORM, MemoryStorage } from './memory-storage.js';
export { seededRng } from './rng.js';
export { sampleStatements } from './samples.js';
export { signAsClaimant, signAsGuardian, signAsOwner, type GuardianType, type OwnerType } from './statements.js';
export { tolerateResets } from './tolerate-resets.js';
export {
  federationResponseOf,
  honestNodes,
  problem,
  refusal,
  scriptedTransport,
  signedBy,
  withBody,
  type NodeScript,
  type ScriptedTransport,
  type TestRequest,
  type TestResponse,
  type TestTransport,
} from './transport.js';

// Lets importers build federations synchronously.
await cryptoReady();
