/** Admin API schemas for death notices. */
import * as z from 'zod';
import { indexField, type ReadonlyView, timestampField, typedIdentity, typedText } from '@wardkeep/protocol/internal';
import { idText } from './id-text.js';
import { caseView } from './cases.js';

/** POST /admin/v1/death-notices */
export const deathNoticeRequest = z.strictObject({
  /** The identity of the deceased, as far as the informant knows it. */
  identity: typedIdentity,
  /** The informant's contact details, shared with all guardians. */
  contact: typedText(200).default(''),
});
export type DeathNoticeRequest = z.infer<typeof deathNoticeRequest>;
/** The response does not reveal whether any guardian knows the person. */
export const deathNoticeResponse = z.object({ noticeId: idText });
export type DeathNoticeResponse = ReadonlyView<z.infer<typeof deathNoticeResponse>>;

/** Until an owner responds, a notice does not reveal whether the person has a backup. */
const deathNoticeView = z.object({
  noticeId: idText,
  /** The reporting guardian. */
  guardian: indexField,
  name: z.string(),
  /** Time at which this node received it. */
  toldAt: timestampField,
  /** The identity of the deceased, with the informant's contact details; null if this node cannot read it. */
  identity: caseView.shape.identity,
  /** Time of the first later signature by an owner with a backup under that identity. */
  answeredAt: timestampField.nullable(),
  /** Time at which any executors and informed people are notified, unless the owner responds. */
  heirsToldAt: timestampField,
});
export type DeathNoticeView = ReadonlyView<z.infer<typeof deathNoticeView>>;
/** GET /admin/v1/death-notices, newest first. Notices are erased after 90 days. */
export const deathNoticesResponse = z.object({ notices: z.array(deathNoticeView) });
export type DeathNoticesResponse = ReadonlyView<z.infer<typeof deathNoticesResponse>>;
