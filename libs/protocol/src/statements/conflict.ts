/** Equivocation detection: the subjects on which a signer may sign only one statement. */
import type { AnyBody } from './registry.js';

/**
 * Returns the key under which a signer may sign only one statement, or null if the type has no such rule. Two
 * statements with the same key and different ids are an equivocation; both are kept as evidence.
 *
 * A vote's key includes its decision, because a rejection may cancel an earlier approval. Commits have no key, because
 * an owner's device may sign one again after a crash; two contents under one version show up as conflicting manifests.
 */
export function conflictKey(body: AnyBody): string | null {
  const parts = conflictParts(body);
  return parts === null ? null : [body.type, body.signer.key, ...parts].join('/');
}

function conflictParts(body: AnyBody): readonly (string | number)[] | null {
  switch (body.type) {
    case 'rehearsal-ticket':
    case 'rehearsal-proof':
      return [body.manifestId, body.attempt];
    case 'ticket':
      return [body.manifestId, body.path, body.attempt];
    case 'vote':
      return [body.claimId, body.decision, ...(body.replaces === undefined ? [] : [body.replaces])];
    case 'match':
      return [body.claimId, body.number];
    case 'hold':
      return [body.claimId];
    case 'receipt':
      return [body.backupId, body.backupVersion];
    case 'manifest':
      return [body.header.backupId, body.header.backupVersion];
    case 'policy':
      return [body.backupId, body.number];
    case 'owner-key':
      return [body.claimId, body.backupId];
    case 'federation-config':
      return [body.previous ?? 'founding'];
    case 'reshare-batch':
      return [body.reshareId, body.number];
    case 'reshare-dealing':
    case 'reshare-selection':
      return [body.batchId];
    case 'reshare-check':
      return [body.dealingId];
    case 'reshare-answer':
      return [body.checkId];
    case 'reshare-freeze-call':
    case 'reshare-freeze':
    case 'reshare-course':
    case 'reshare-prepared':
    case 'reshare-held':
    case 'reshare-settlement':
    case 'reshare-active':
    case 'reshare-erased':
      return [body.reshareId];
    case 'reshare-vote':
    case 'reshare-abort':
    case 'reshare-promise':
      return [body.reshareId, body.ballot];
    case 'federation-terms':
      return [body.configId, body.number];
    case 'instance-claim':
      return [body.epoch, body.next];
    case 'instance-acknowledgement':
      return [body.epoch, body.guardianIndex, body.next];
    case 'invite':
      return [body.inviteId];
    default:
      return null;
  }
}
