/** Admin API schemas for restored guardians and their instances (docs/protocol/membership.md). */
import * as z from 'zod';
import { generationField, indexField, type ReadonlyView, urlField } from '@wardkeep/protocol/internal';

/** Progress of a node that must continue as a new instance of its guardian. */
export const newInstanceView = z.object({
  /** True after an operator's restore; false if a database rollback was detected. */
  isRestored: z.boolean(),
  /** The claimed generation; null until the node has caught up with enough peers to choose one. */
  generation: generationField.nullable(),
  /** Other guardians that have acknowledged it. */
  acknowledged: z.array(indexField),
  /** Number of acknowledgements needed. */
  needed: z.int(),
  /** Whether another machine claims the same number, so that neither can get enough. */
  isSplit: z.boolean(),
  /** Whether the operator has declared the former machine destroyed. */
  isDeclared: z.boolean(),
  /** Guardians that have not responded, so that their acknowledgement or this node's earlier statements are missing. */
  missing: z.array(indexField),
  /** Those of `missing` that were restored too, and cannot acknowledge this node while they wait themselves. */
  alsoWaiting: z.array(indexField),
  /** Whether so many wait that only a declaration that the former machine is destroyed can end it. */
  needsDeclaration: z.boolean(),
});
export type NewInstanceView = ReadonlyView<z.infer<typeof newInstanceView>>;

/** POST /admin/v1/federation/peer-address: another guardian's new address. */
export const findPeerRequest = z.strictObject({ url: urlField });
export const foundPeer = z.object({
  index: indexField,
  name: z.string(),
  /** Unless it is `found`, the two nodes have keys of different epochs, and nothing was saved. */
  outcome: z.enum(['found', 'peer-is-newer', 'peer-is-older']),
});
export type FindPeerRequest = ReadonlyView<z.infer<typeof findPeerRequest>>;
export type FoundPeer = ReadonlyView<z.infer<typeof foundPeer>>;

/** A guardian that was restored. */
export const instanceView = z.object({
  guardian: indexField,
  generation: generationField,
  /** Whether it was an attended restore (fewer acknowledgements), and so possibly corrupt until the next reshare. */
  isAttended: z.boolean(),
});

/** POST /admin/v1/node/claim-instance: claims the guardian's next generation again, optionally as attended. */
export const claimInstanceRequest = z.strictObject({
  /** The operator attests that no other machine with these keys exists. */
  formerDestroyed: z.boolean(),
});
export const claimInstanceResponse = z.object({ generation: generationField });
export type ClaimInstanceRequest = ReadonlyView<z.infer<typeof claimInstanceRequest>>;
export type ClaimInstanceResponse = ReadonlyView<z.infer<typeof claimInstanceResponse>>;
