import {
  CYRILLIC_LANGUAGES,
  HEIR_PAPERS,
  isProtocolError,
  mailAddressField,
  MAX_EXECUTORS,
  normalizeIdentity,
  plainText,
} from '@wardkeep/protocol/internal';
import * as z from 'zod';
import { CliError } from '../command/cli-error.js';
import type { Terminal } from '../terminal/terminal.js';
import { durationField, typedDate } from '../terminal/time.js';
import { readJson } from '../input/text-input.js';

export const POLICY_HELP = `The policy file is JSON. Every section is optional:
  {
    "heirs": {
      "unlock": "quorum",            "quorum": the guardians alone unlock it; "phrase": heirs also need your phrase
      "executors": [                 who may claim, as in their documents; if empty, anyone with the phrase
        { "surname": "LÖWE", "givenNames": "BRUNO", "dateOfBirth": "1980-05-01",
          "contact": "+41 44 555 01 01", "mail": "bruno@example.org", "language": "de",
          "guardian": 3 }            only if the heir is a guardian, whose vote then does not count
      ],
      "namesNobody": false,          true with an empty list: nobody inherits, except a substitute
      "together": 1,                 number of heirs who must take part
      "standIn": true,               whether a court-appointed substitute may replace an heir
      "papers": ["appointment"],     required besides proof of death and identity: ${HEIR_PAPERS.join(', ')}
      "waiting": "60 days",          time from the guardians' decision to the release
      "silence": "90 days",          minimum time since you last signed anything
      "notBefore": "2027-06-01",     earliest release date
      "approvals": 3                 number of guardians who must approve
    },
    "recovery": { "waiting": "14 days", "approvals": 3, "heirs": false },
    "owner": { "contact": "+41 44 555 02 02", "mail": "anna@example.org", "language": "en" },
    "informed": [{ "name": "My sister Eva", "contact": "+41 44 555 03 03" }],
    "facts": "details that distinguish you from namesakes: birthplace, address, relatives",
    "instruction": "a request to the guardians, such as to call your sister first"
  }
An heir with "mail" is also sent the guardians' new addresses when they change during your lifetime, without your name.
Omitted fields of "owner" are unchanged. "mail": null removes the address, but an address in "contact" still gets warnings.
Only guardians can read the names, contacts, facts and instruction.`;

const text = (max: number) =>
  z
    .string('must be text')
    .max(max, `must be at most ${String(max)} characters`)
    .transform((typed) => plainText(typed));
const count = (max: number) => {
  const message = `must be a whole number from 1 to ${String(max)}`;
  return z.int(message).min(1, message).max(max, message);
};
const yesOrNo = z.boolean('must be true or false');
const list = <T extends z.ZodType>(item: T, max: number) =>
  z.array(item, 'must be a list').max(max, `must have at most ${String(max)} entries`);

const DATE = 'must be a date such as "2027-06-01"';
const contactFields = {
  contact: text(200),
  mail: mailAddressField.nullable(),
  language: z.string('must be text').regex(/^[a-z]{2}$/, 'must be two lower-case letters such as "en"'),
};
const contactDefaults = {
  contact: contactFields.contact.default(''),
  mail: contactFields.mail.default(null),
  language: contactFields.language.default('en'),
};

const policyFile = z.strictObject({
  heirs: z
    .strictObject({
      unlock: z.enum(['phrase', 'quorum'], 'must be "phrase" or "quorum"').optional(),
      executors: list(
        z.strictObject({
          surname: text(200),
          givenNames: text(200),
          dateOfBirth: typedDate.pipe(text(10)),
          cyrillicLanguage: z
            .enum(CYRILLIC_LANGUAGES, `must be one of ${CYRILLIC_LANGUAGES.join(', ')}`)
            .exactOptional(),
          guardian: count(255).optional(),
          ...contactDefaults,
        }),
        MAX_EXECUTORS,
      ).default([]),
      namesNobody: yesOrNo.default(false),
      together: count(MAX_EXECUTORS).default(1),
      standIn: yesOrNo.default(true),
      papers: list(z.enum(HEIR_PAPERS, `must be one of ${HEIR_PAPERS.join(', ')}`), HEIR_PAPERS.length).default([]),
      waiting: durationField.optional(),
      silence: durationField.default(0),
      notBefore: typedDate
        .pipe(z.iso.date(DATE))
        .transform((date) => Date.parse(date))
        .nullable()
        .default(null),
      approvals: count(50).optional(),
    })
    .optional(),
  recovery: z
    .strictObject({ waiting: durationField.optional(), approvals: count(50).optional(), heirs: yesOrNo.default(true) })
    .optional(),
  /** Omitted fields are kept, so that a new phone number does not remove the warning address. */
  owner: z.strictObject(contactFields).partial().optional(),
  informed: list(z.strictObject({ name: text(200), ...contactDefaults }), 8).optional(),
  facts: text(1000).optional(),
  instruction: text(1000).optional(),
});
/** A parsed policy file. Durations are in seconds, dates in milliseconds since 1970. */
export type PolicyFile = z.output<typeof policyFile>;

/**
 * Reads a policy file, and prints the executors' normalized names.
 *
 * @param file - path, or `-` for standard input
 * @throws CliError FILE_UNREADABLE; FILE_INVALID, naming the line and the key
 */
export async function readPolicyFile(file: string, terminal: Terminal): Promise<PolicyFile> {
  const policy = await readJson(file, terminal, 'policy', policyFile);
  for (const [at, executor] of (policy.heirs?.executors ?? []).entries()) {
    const shown = displayOf(executor, at);
    if (terminal.showsProgress) terminal.err(`Heir, to compare with their documents: ${shown}\n`);
  }
  return policy;
}

function displayOf(executor: NonNullable<PolicyFile['heirs']>['executors'][number], at: number): string {
  try {
    return normalizeIdentity(executor, Date.now()).display;
  } catch (error) {
    if (!isProtocolError(error)) throw error;
    throw new CliError('FILE_INVALID', `policy file: heirs.executors[${String(at)}] cannot be read: ${error.message}`);
  }
}
