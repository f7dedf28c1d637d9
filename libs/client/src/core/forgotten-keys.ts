/** Signing keys that a federation has forgotten, because its nodes were restored from older files (docs/protocol/membership.md). */
import { parseEnvelope, type Instance, type Membership } from '@wardkeep/protocol/internal';

/**
 * Whether `later` proves that the federation has forgotten a key of `earlier`. Guardians that remember a generation
 * acknowledge only higher ones, so the proof is an equal or lower generation that was claimed and acknowledged afterwards.
 */
export function hasForgottenKeyOf(later: Membership, earlier: Membership): boolean {
  const missing = earlier.instances.filter(({ key }) => !later.hasKey(key)).map(withDates);
  if (missing.length === 0) return false;
  return later.instances.map(withDates).some((instance) => missing.some((former) => replaces(instance, former)));
}

type DatedInstance = Instance & { readonly firstSignedAt: number; readonly lastSignedAt: number };

function withDates(instance: Instance): DatedInstance {
  const dates = instance.proof.map((text) => parseEnvelope(text).body.issuedAt);
  return { ...instance, firstSignedAt: Math.min(...dates), lastSignedAt: Math.max(...dates) };
}

/** All signers must agree on the order, so that false dates from some of them cannot bring a superseded key back. */
const replaces = (instance: DatedInstance, former: DatedInstance): boolean =>
  instance.epoch === former.epoch &&
  instance.index === former.index &&
  instance.generation <= former.generation &&
  instance.firstSignedAt > former.lastSignedAt;
