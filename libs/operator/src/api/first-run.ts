/** Admin API schemas for the wizard of a node that was started on an empty folder. */
import * as z from 'zod';
import { urlField } from '@wardkeep/protocol/internal';
import { restoreRequest, sheetRestore } from './restore.js';

/** The name and public URL of such a node, until its operator or its installation sets them. */
export const UNSET_NODE = Object.freeze({ name: 'New guardian', url: 'http://127.0.0.1:0' });

/** The screens after the first operator's sign-in. `federation` is the choice between `found`, `join` and a restore. */
export const firstRunStep = z.enum(['node', 'address', 'alerts', 'federation', 'found', 'join', 'share-file']);
export type FirstRunStep = z.infer<typeof firstRunStep>;

/** PUT /admin/v1/first-run: records the wizard's screen. Null ends the first run for good. */
export const firstRunRequest = z.strictObject({ step: firstRunStep.nullable() });
export type FirstRunRequest = z.infer<typeof firstRunRequest>;

/** GET /admin/v1/first-run. */
export const firstRunResponse = z.object({
  /** Null if the wizard is finished, or `init` created the node. */
  step: firstRunStep.nullable(),
  /** The installation's folder for scheduled share files. */
  shareFilesFolder: z.string().nullable(),
});
export type FirstRunResponse = z.infer<typeof firstRunResponse>;

/** GET /admin/v1/setup/restore/choices, with the setup code as the bearer token. */
export const restoreChoices = z.object({
  /** The address that the restored guardian would announce; null if only `node.json` can change it. */
  url: z.string().nullable(),
  /** The share files in the installation's folder, the newest first. */
  files: z.array(
    z.object({
      name: z.string(),
      size: z.int(),
      madeAt: z.int(),
      /** The file's first bytes in base64url, if a rescue sheet opens it. The browser unwraps the file key from them. */
      ageHeader: z.string().optional(),
    }),
  ),
});
export type RestoreChoices = z.infer<typeof restoreChoices>;

/** POST /admin/v1/setup/restore, with what a first run adds. */
export const chosenRestoreRequest = restoreRequest.extend({
  /** The name of one of the offered files. The node reads it itself, and nothing is uploaded. */
  stored: z.string().max(255).optional(),
  /** The node's public URL. Required if it has none yet. */
  url: urlField.optional(),
  /** For a file that a rescue sheet opens. `passphrase` is then ignored. */
  sheet: sheetRestore.optional(),
});
export type ChosenRestoreRequest = z.infer<typeof chosenRestoreRequest>;

/** POST /admin/v1/card/check: tests from this node whether the address on a card leads to that card's node. */
export const cardCheckRequest = z.strictObject({ card: z.string().max(8192) });
export type CardCheckRequest = z.infer<typeof cardCheckRequest>;
/** `problem` is an error code, or null if the node responded. */
export const cardCheckResponse = z.object({ problem: z.string().nullable() });
export type CardCheckResponse = z.infer<typeof cardCheckResponse>;
