/**
 * Converts a stored device state of version 1 or 2 to version 3, JSON to JSON. Version 2 only added optional members, so both take
 * the same steps.
 *
 * Those versions keep several facts inside members that mean something else. Only this file knows how. Members that it does not name
 * pass through, and the caller migrates the result further and checks it.
 */
import { cryptoReady, encodeBase64url, signingKeyPairFromSeed, utf8 } from '@wardkeep/crypto/internal';
import {
  FEDIMINT_WALLET_KIND,
  openOwnContentKey,
  parseEnvelope,
  planKeyOf,
  ProtocolError,
  type Body,
} from '@wardkeep/protocol/internal';
import * as z from 'zod';
import { parseStored } from './parse-stored.js';
import { secretField } from './secret-field.js';

const statementField = z.string().transform((text, context) => {
  try {
    return parseEnvelope(text);
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error;
    context.addIssue({ code: 'custom', message: error.code });
    return z.NEVER;
  }
});

const oldSecret = z.looseObject({ kind: z.string(), check: z.string().optional(), keyedCheck: z.string().optional() });
const oldContents = z.looseObject({ secrets: z.array(oldSecret).optional() });
const oldOwner = z.looseObject({ key: z.string(), seed: secretField(32), createdAt: z.number() });
const oldBackup = z.looseObject({ contents: oldContents.optional(), words: z.array(statementField).optional() });
const oldEnrolment = z.looseObject({ contents: oldContents.optional() });
const oldAttempt = z.looseObject({ blind: z.string() });
const oldTakeOver = z.strictObject({
  backupId: z.string(),
  seed: z.string(),
  statement: z.string(),
  contents: oldContents.optional(),
});
const oldClaim = z.looseObject({
  signingSeed: z.string(),
  sealingSeed: z.string(),
  lookupId: z.string(),
  attempts: z.array(oldAttempt),
  takeOvers: z.array(oldTakeOver),
});
const oldState = z.looseObject({
  owners: z.array(oldOwner),
  backups: z.array(oldBackup),
  enrolments: z.array(oldEnrolment),
  claims: z.array(oldClaim),
});

type OldOwner = z.output<typeof oldOwner>;
type OldTakeOver = z.output<typeof oldTakeOver>;

/**
 * @param stored - the state's members without `version`
 * @throws InputError STATE_MALFORMED
 */
export async function migrateToVersion3(stored: unknown): Promise<unknown> {
  const state = parseStored(oldState, stored);
  return {
    // A device that has never joined a claim or requested a mail code has no such list.
    joins: [],
    mails: [],
    ...state,
    owners: state.owners.map(migrateOwner),
    backups: await Promise.all(state.backups.map((backup) => migrateBackup(backup, state.owners))),
    // An enrolment without a plan may have no list of the plan's parcels.
    enrolments: state.enrolments.map((enrolment) => ({ policyParcels: [], ...withInviteSummaries(enrolment) })),
    claims: state.claims.map(migrateClaim),
  };
}

/** A recovery's key that is not known to hold an item has the date 0. */
function migrateOwner({ seed, createdAt, ...owner }: OldOwner) {
  return { ...owner, seed: encodeBase64url(seed.reveal()), createdAt: createdAt === 0 ? null : createdAt };
}

/**
 * A backup's `words` hold three kinds of statement:
 * - The owner's vetoes, check-ins and deletions.
 * - A policy without a plan for each renewal that was staged and never committed.
 * - Between a recovery and the renewal, a policy with an empty plan, whose content key is the bundle's plan key.
 */
async function migrateBackup({ words = [], ...backup }: z.output<typeof oldBackup>, owners: readonly OldOwner[]) {
  const sent = words.filter(({ body }) => body.type !== 'policy');
  const policies = words.map(({ body }) => body).filter((body) => body.type === 'policy');
  const staged = policies.filter(({ plan }) => plan === null);
  const keyRecord = policies.find(({ plan }) => plan !== null);
  const bundlePlanKey = keyRecord === undefined ? null : await openKeyRecord(keyRecord, owners);
  return {
    ...withInviteSummaries(backup),
    ...(sent.length > 0 && { recentStatements: sent.map(({ text }) => text) }),
    ...(staged.length > 0 && { stagedPolicies: staged.map(({ number, issuedAt }) => ({ number, issuedAt })) }),
    ...(bundlePlanKey !== null && { bundlePlanKey }),
  };
}

/**
 * The record is encrypted under its signer's plan key of suite 1, whatever the backup's suite.
 *
 * @returns null if no key of the state opens it. The backup must still be usable, for a veto above all
 */
async function openKeyRecord(record: Body<'policy'>, owners: readonly OldOwner[]): Promise<string | null> {
  const signer = owners.find(({ key }) => key === record.signer.key);
  if (signer === undefined) return null;
  await cryptoReady();
  const planKey = planKeyOf(signingKeyPairFromSeed(signer.seed.reveal()), record.backupId, 'wardkeep-1');
  const key = await openOwnContentKey(record, planKey).finally(() => planKey.wipe());
  if (key === null) return null;
  const text = encodeBase64url(key.reveal());
  key.wipe();
  return text;
}

/**
 * A wallet that has a `check` keeps the summary of its invites in `keyedCheck`. Some have a real keyed value there, which looks the
 * same. Nothing is lost by moving it: `check` identifies the wallet, and `compareSummary` recognises a value that is no summary.
 */
function withInviteSummaries<Holder extends { contents?: z.output<typeof oldContents> | undefined }>(holder: Holder) {
  if (holder.contents?.secrets === undefined) return holder;
  const secrets = holder.contents.secrets.map((secret) => {
    const { keyedCheck, ...rest } = secret;
    const hasSummary = secret.kind === FEDIMINT_WALLET_KIND && secret.check !== undefined && keyedCheck !== undefined;
    return hasSummary ? { ...rest, inviteSummary: keyedCheck } : secret;
  });
  return { ...holder, contents: { ...holder.contents, secrets } };
}

/** An erased secret is overwritten with one of these public texts. `saved` adds that the user has saved what it opened. */
const markerOf = (name: 'erased' | 'saved'): string => encodeBase64url(utf8(`wardkeep: ${name}`.padEnd(32, '\0')));

/** A finished recovery has the marker in place of each of its keys. */
function migrateClaim({ signingSeed, sealingSeed, lookupId, ...claim }: z.output<typeof oldClaim>) {
  return {
    // A claim without evidence may have neither list.
    documents: [],
    evidenceLists: [],
    ...claim,
    keys: signingSeed === markerOf('saved') ? null : { signingSeed, sealingSeed, lookupId },
    attempts: claim.attempts.map(migrateAttempt),
    takeOvers: migrateTakeOvers(claim.takeOvers),
  };
}

function migrateAttempt(attempt: z.output<typeof oldAttempt>) {
  if (attempt.blind === markerOf('saved')) return { ...attempt, blind: null, isSaved: true };
  return attempt.blind === markerOf('erased') ? { ...attempt, blind: null } : attempt;
}

/**
 * An unconfirmed take-over has a second entry, with the same statement and a backup id of zeros. That entry has the opened version's
 * `contents`, and its `seed` is the bundle's plan key.
 */
function migrateTakeOvers(entries: readonly OldTakeOver[]) {
  const isPlanKey = ({ backupId }: OldTakeOver): boolean => /^A+$/.test(backupId);
  return entries
    .filter((entry) => !isPlanKey(entry))
    .map((takeOver) => {
      const second = entries.find((entry) => isPlanKey(entry) && entry.statement === takeOver.statement);
      if (second === undefined) return takeOver;
      const { seed: bundlePlanKey, contents } = second;
      return withInviteSummaries({ ...takeOver, bundlePlanKey, ...(contents && { contents }) });
    });
}
