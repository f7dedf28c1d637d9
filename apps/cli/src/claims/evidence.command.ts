import { addEvidence, type DocumentInput, readDocument } from '@wardkeep/client/internal';
import { discardBytes } from '@wardkeep/crypto/internal';
import {
  EVIDENCE_KINDS,
  type EvidenceInput,
  type PdfDoubt,
  LIMITS,
  MAX_EVIDENCE_BYTES,
} from '@wardkeep/protocol/internal';
import type { Command } from 'commander';
import { basename } from 'node:path';
import * as z from 'zod';
import { CliError } from '../command/cli-error.js';
import { defineCommand, oneOf, type Session } from '../command/define-command.js';
import { readInput, requireOneStandardInput } from '../input/read-input.js';
import { evidenceLines } from './claim.view.js';
import type { Terminal } from '../terminal/terminal.js';
import { STATE_OPTION, stateField, withDevice } from '../command/device-state.js';
import { chooseSpelling } from './spellings.js';

const ADVICE: Readonly<Record<PdfDoubt, string>> = Object.freeze({
  'may-need-password':
    'This PDF may need a password, which the guardians don’t have. If it asks for one, add a copy without it, or a photo.',
  'cut-short': 'This PDF seems to be cut short. Check that it opens, or download it again and add that copy.',
});

export function defineAddEvidence(group: Command, session: Session): void {
  defineCommand(group, session, {
    usage: 'add-evidence <files...>',
    args: ['documents to add: PDF, PNG or JPEG'],
    summary: 'add documents to a claim; only the guardians can read them',
    help: 'Documents stay in the state folder until a guardian requests them. After that, this command and claim status upload them.\nImages are sent without their metadata, such as location and camera. PDFs are sent unchanged.',
    options: {
      ...STATE_OPTION,
      '--claim <id>': 'claim id (default: the newest claim in the state folder)',
      '--kind <kind>': `what the documents prove: ${EVIDENCE_KINDS.join(', ')} (default: identity)`,
    },
    schema: z.strictObject({ state: stateField, claim: z.string().optional(), kind: oneOf(EVIDENCE_KINDS).optional() }),
    async run(call) {
      const { state, claim, kind = 'identity' } = call.options;
      requireOneStandardInput(...call.args);
      const evidence = (await readEvidence(call.args, call.terminal)).map((each) => ({ ...each, kind }));
      const claimId = claim ?? (await withDevice(call, state, chooseSpelling));
      const input = claimId === undefined ? { evidence } : { evidence, claimId };
      const report = await withDevice(call, state, (context) => addEvidence(context, input));
      return { json: { ...report }, text: evidenceLines(report) };
    },
  });
}

/**
 * Reads documents, accepting only the formats that guardians can view: PDF, PNG and JPEG. Strips image metadata, and
 * warns on standard error of a PDF that may not open.
 */
export async function readEvidence(
  files: readonly string[],
  terminal: Terminal,
): Promise<(DocumentInput & EvidenceInput)[]> {
  if (files.length > LIMITS.evidenceFiles) {
    throw new CliError('FILE_INVALID', `evidence must be at most ${String(LIMITS.evidenceFiles)} files`);
  }
  const evidence: (DocumentInput & EvidenceInput)[] = [];
  for (const file of files) {
    const bytes = await readInput(file, terminal, 'evidence', MAX_EVIDENCE_BYTES);
    const read = readDocument(bytes);
    if (read === 'type') throw new CliError('FILE_INVALID', `evidence file ${file} must be a PDF, PNG or JPEG`);
    if (read === 'damaged') {
      throw new CliError('FILE_INVALID', `image ${file} is damaged, so its metadata cannot be removed: save it again`);
    }
    if (read.input.bytes !== bytes) discardBytes(bytes);
    const name = basename(file);
    for (const doubt of read.doubts) terminal.err(`Warning about “${name}”: ${ADVICE[doubt]}\n`);
    evidence.push({ ...read.input, name });
  }
  return evidence;
}
