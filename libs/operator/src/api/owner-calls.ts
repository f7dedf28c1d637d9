/** Admin API schemas for the task "Tell the owner": warnings that a guardian sends from her own phone. */
import * as z from 'zod';
import { type ReadonlyView, timestampField } from '@wardkeep/protocol/internal';
import { idText } from './id-text.js';

/** What an owner key has done, of which its owner must hear even without a claim. */
export const CALLED_CHANGES = ['deleted', 'loosened', 'renamed', 'renumbered', 'erasing'] as const;
export type CalledChange = (typeof CALLED_CHANGES)[number];

/** A claim that she can pause. `overridden`: guardians have overridden her key, so that its veto no longer stops the claim. */
export const CALLED_CLAIMS = ['recovery', 'inheritance', 'overridden'] as const;
export type CalledClaim = (typeof CALLED_CLAIMS)[number];

export const ownerCall = z.object({
  id: idText,
  /** Null if it is about changes. */
  claimId: idText.nullable(),
  reasons: z.array(z.enum([...CALLED_CLAIMS, ...CALLED_CHANGES])),
  /** When the claim was opened, or the first change was made. */
  at: timestampField,
  /** Her numbers of the last 30 days, newest first, each with its message in her language. Untrusted: a thief can add his. */
  messages: z.array(z.object({ number: z.string(), text: z.string() })),
});
export type OwnerCall = ReadonlyView<z.infer<typeof ownerCall>>;

/** GET /admin/v1/owner-calls */
export const ownerCallsResponse = z.object({ calls: z.array(ownerCall) });
export type OwnerCallsResponse = ReadonlyView<z.infer<typeof ownerCallsResponse>>;
