/** `first-run.json` exists from a node's start on an empty folder until its wizard is finished. */
import { join } from 'node:path';
import { firstRunStep, type FirstRunStep } from '@wardkeep/operator';
import { z } from 'zod';
import { findJsonFile, removeFile, writeFileAtomically } from '../files/atomic-file.js';

export const FIRST_RUN_FILE = 'first-run.json';

const FirstRun = z.object({
  /** False while the node is being created. It has never run then, so it holds nothing. */
  isCreated: z.boolean(),
  step: firstRunStep,
  /** The presets that were applied last. An unchanged one must not undo what the operator has entered since. */
  applied: z.record(z.string(), z.string().optional()),
  shareFilesFolder: z.string().nullable(),
});
export type FirstRun = z.infer<typeof FirstRun>;

/** @throws StartError `CONFIG_INVALID`. */
export const findFirstRun = (folder: string): Promise<FirstRun | null> =>
  findJsonFile(join(folder, FIRST_RUN_FILE), FirstRun);

export const saveFirstRun = (folder: string, firstRun: FirstRun): Promise<void> =>
  writeFileAtomically(join(folder, FIRST_RUN_FILE), `${JSON.stringify(firstRun)}\n`);

/** Null ends the first run. After that this does nothing, so a tab that was left open cannot start it again. */
export async function saveFirstRunStep(folder: string, step: FirstRunStep | null): Promise<void> {
  const firstRun = await findFirstRun(folder);
  if (firstRun === null) return;
  if (step === null) await removeFile(join(folder, FIRST_RUN_FILE));
  else await saveFirstRun(folder, { ...firstRun, step });
}
