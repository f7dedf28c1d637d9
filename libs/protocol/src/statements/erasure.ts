/** Statement types of erasure (docs/protocol/owner.md). */
import * as z from 'zod';
import { defineStatement } from './define.js';
import { backupIdField, backupVersionField, statementIdField } from './fields.js';

/** The owner asks the guardians to erase a backup's closed versions. It gives them a task, and erases nothing. */
export const erasureRequest = defineStatement('erasure-request', 'owner', {
  backupId: backupIdField,
  /** The highest version that she means, so that the request does not extend to versions that are closed later. */
  upToVersion: backupVersionField,
});

/** Maximum number of versions that one `erasure` names. */
export const MAX_ERASED_VERSIONS = 256;

/** A guardian has met the person whose name some closed versions are under, and she wants them erased. It takes q of these. */
export const erasure = defineStatement('erasure', 'guardian', {
  backupId: backupIdField,
  manifestIds: z.array(statementIdField).min(1).max(MAX_ERASED_VERSIONS),
  /** The id of the `deletion` or later `commit` that she confirmed as hers. The signature counts only while that stands. */
  closedBy: statementIdField,
});
