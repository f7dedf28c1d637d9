/** Admin API schemas for owners whose storage allowance is full. */
import * as z from 'zod';
import type { ReadonlyView } from '@wardkeep/protocol/internal';
import { idText } from './id-text.js';

const fullAllowance = z.object({
  ownerKey: z.string(),
  usedBytes: z.int(),
  quotaBytes: z.int(),
  /** The label of the invite that admitted the owner, if this guardian gave it one. */
  inviteLabel: z.string().nullable(),
});
export type FullAllowance = ReadonlyView<z.infer<typeof fullAllowance>>;

/** GET /admin/v1/allowances lists the owner keys that have no room to renew their largest item. */
export const allowancesResponse = z.object({ full: z.array(fullAllowance) });
export type AllowancesResponse = ReadonlyView<z.infer<typeof allowancesResponse>>;

/** POST /admin/v1/allowances raises one key's quota on this node. It never lowers one. */
export const raiseAllowanceRequest = z.strictObject({ ownerKey: idText, quotaBytes: z.int().min(1) });
export type RaiseAllowanceRequest = z.infer<typeof raiseAllowanceRequest>;
