/** Options of the commands that record a meeting with a claimant. */
import { VOTE_METHODS } from '@wardkeep/protocol/internal';
import { z } from 'zod';
import { oneOf } from '../command/define-command.js';

export const METHOD_OPTION = {
  '--method <method>': `how you met the claimant: ${VOTE_METHODS.join(', ')}`,
  '--document <what...>': 'documents you checked, such as passport',
} as const;
export const IDENTITY_OPTION = {
  '--identity-file <file>': "the claimant's identity as written in their documents (- for stdin; prompts if omitted)",
} as const;
export const BACKUP_OPTION = { '--backup <id>': 'backup id; required if there are several' } as const;
export const methodField = oneOf(VOTE_METHODS);
export const documentsField = z.array(z.string()).min(1);
