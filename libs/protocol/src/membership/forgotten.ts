/**
 * Which approvals a restart of all waits voids (promise 11). Times are milliseconds since 1970.
 *
 * A fire may have forgotten the veto that answered an approval, so nothing signed before the restore counts afterwards. Operators
 * restart on different days, and must not void each other's new approvals. The line is therefore drawn by the restores, which are
 * signed and the same on every node, and a node's own restart only puts it into force.
 */
import { parseEnvelope } from '../statements/envelope.js';
import { latest } from '../times.js';
import type { Membership } from './membership.js';
import { memoryOf } from './memory.js';
import type { Instance } from './verified-facts.js';

const known = new WeakMap<Membership, number | null>();

/** When the guardians were last restored before this node restarted all waits; null if it never has. */
export function findForgottenAt(membership: Membership): number | null {
  const restartedAt = latest(...memoryOf(membership).restarts);
  if (restartedAt === null) return null;
  if (!known.has(membership)) {
    const declared = membership.instances.filter((each) => each.isAttended && !isRepeated(each, membership));
    // Every signer's date is tried, so that one wrong clock can neither move the line back nor keep it out of force.
    const times = declared.flatMap(({ proof }) => proof.map((text) => parseEnvelope(text).body.issuedAt));
    known.set(membership, latest(...times.filter((time) => time <= restartedAt)));
  }
  return known.get(membership) ?? null;
}

/**
 * While n − q guardians are away, a dishonest one can declare a restore and so restart all waits. That voids approvals once
 * in an epoch. His next declaration does so only if n − q others have been restored too: so many could block any claim anyway.
 */
function isRepeated({ epoch, index, generation }: Instance, membership: Membership): boolean {
  const config = membership.findEpoch(epoch);
  if (config === null) return false;
  const restoresOf = (guardian: number): Instance[] =>
    membership.instances.filter((each) => each.epoch === epoch && each.index === guardian);
  const earlier = restoresOf(index).filter((each) => each.isAttended && each.generation < generation).length;
  const others = config.guardians.filter((each) => each.index !== index && restoresOf(each.index).length >= earlier);
  return others.length + 1 < config.size.rejectionsToClose;
}
