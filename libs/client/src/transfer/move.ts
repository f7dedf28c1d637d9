/**
 * Moves the device state to a new device in a text that is short enough for a few QR codes (docs/adr/devices.md).
 *
 * Most of a state is signed statements that the guardians also hold. The old device asks for them, and puts a digest in
 * place of each that q guardians return. The new device fetches them, and so gets the same state, byte for byte.
 * Only the fields that this file names lose anything. All others pass through unread.
 */
import { concatBytes, decodeBase32, encodeBase32, fromUtf8, utf8 } from '@wardkeep/crypto/internal';
import { federationIdField, signingKeyField, type FederationId } from '@wardkeep/protocol/internal';
import { deflateSync, inflateSync } from 'fflate/browser';
import * as z from 'zod';
import {
  encodeDeviceState,
  GuardianApi,
  InputError,
  memoryStore,
  openFederation,
  parseDeviceState,
  readState,
  TooFewGuardiansError,
  type ClientContext,
  type DeviceState,
} from '../core/index.js';
import { parseStored } from '../core/state/parse-stored.js';
import { beginOperation } from '../core/spare-time.js';
import { getOwnerKey } from '../owner/owner-key.js';
import { withInlineAttachments } from './inline-attachments.js';
import { previewImported, type ImportPreview } from './import/preview.js';
import { storeImported } from './import/store-imported.js';
import {
  digestOf,
  findBackupStatements,
  findFederationStatements,
  textsIn,
  type Returned,
  type Search,
} from './returned-statements.js';
import { openState, sealState, STATE_SALT_BYTES } from './sealed-state.js';

/** Associated data of a device state that moves by QR codes. */
const AAD = utf8('wardkeep/1/device-move');
/** Limit of the inflated state: many times what QR codes can carry. */
const MAX_STATE_BYTES = 4 * 1024 * 1024;
/** The old device only saves codes by asking, so it does not wait long. */
const BRIEF = { retries: 0, timeoutMs: 5000 } as const;

const FEDERATION_FIELDS = ['membership', 'announcements', 'windingDown', 'home'];
/** Receipts stay: each has only one source, and guardians return none for a renewal. */
const BACKUP_FIELDS = ['manifest', 'epochPart', 'policy'];
/** Precedes the digest of an omitted statement. A statement begins with a brace. */
const OMITTED = '#';

/** The stored state, as far as a move reads it. */
const movedState = z.looseObject({
  federations: z.array(z.looseObject({ federationId: federationIdField })),
  backups: z.array(z.looseObject({ federationId: federationIdField, ownerKey: signingKeyField })),
});
type MovedState = z.output<typeof movedState>;

/** Whom to ask for a federation's statements, which include its signed addresses. */
const source = z.object({
  federationId: federationIdField,
  guardians: z.array(z.object({ index: z.int(), urls: z.array(z.string()).readonly() })),
  /** Number of guardians among whom at least one has returned each omitted statement: n − q + 1. */
  enough: z.int(),
});
type Source = z.output<typeof source>;

const move = z.object({ sources: z.array(source), state: movedState });

/**
 * Exports the device state for {@link importMove}, compressed and encrypted. Unlike a key file, the text is incomplete,
 * and good only until the backups or the guardians change. If too few guardians respond, it omits nothing and is longer.
 *
 * @param passphrase - at least 8 characters
 * @returns base32 in capitals, which a QR code holds densely
 * @throws InputError PASSPHRASE_MISSING if the passphrase is too short
 * @throws ProtocolError PAYLOAD_TOO_LARGE if megabytes of documents or of a backup wait for their upload: use a key file
 */
export async function exportMove(context: ClientContext, passphrase: string): Promise<string> {
  return exportMoveOf(context, await readState(context), passphrase);
}

/** As {@link exportMove}, for a part of the device's state. */
export async function exportMoveOf(context: ClientContext, part: DeviceState, passphrase: string): Promise<string> {
  context = await beginOperation(context);
  const stored = await withInlineAttachments(context, part, MAX_STATE_BYTES);
  const encoded = encodeDeviceState(stored);
  const state = movedState.parse(JSON.parse(encoded));
  const asking = { ...context, store: memoryStore(encoded), patience: { ...context.patience, ...BRIEF } };
  // Nothing may be sent to a federation that has split.
  const usable = stored.federations.filter(({ split }) => split === undefined);
  const sources = await Promise.all(usable.map(({ federationId }) => omitReturned(asking, state, federationId)));
  const packed = deflateSync(utf8(JSON.stringify({ sources, state })), { level: 9 });
  const { salt, sealed } = await sealState(packed, passphrase, AAD, context.rng);
  return encodeBase32(concatBytes(salt, sealed));
}

/**
 * Fetches what {@link exportMove} omitted, and imports the state as `importState` does. After an error the device is
 * unchanged. The move is done only once a `checkUp` on this device `isHeard`: until then, keep the old one.
 *
 * @throws InputError STATE_MALFORMED, STATE_UNSUPPORTED, PASSPHRASE_WRONG; STATE_OUTDATED if
 *   guardians no longer return an omitted statement
 * @throws TooFewGuardiansError if a statement is missing, and too few guardians responded to tell why
 */
export async function importMove(
  context: ClientContext,
  text: string,
  options: { readonly passphrase: string; readonly replace?: boolean },
): Promise<DeviceState> {
  context = await beginOperation(context);
  return storeImported(context, await completeMove(context, text, options.passphrase), options);
}

/** Says what {@link importMove} would bring, and stores nothing. It has the same errors, and FederationSplitError. */
export async function previewMove(
  context: ClientContext,
  text: string,
  options: { readonly passphrase: string },
): Promise<ImportPreview> {
  context = await beginOperation(context);
  return previewImported(context, await completeMove(context, text, options.passphrase));
}

async function completeMove(context: ClientContext, text: string, passphrase: string): Promise<DeviceState> {
  context = await beginOperation(context);
  const { sources, state } = await openMove(text, passphrase);
  await Promise.all(sources.map((each) => restoreOmitted(context, state, each)));
  return parseDeviceState(JSON.stringify(state));
}

/** Changes one federation's entries of `state` in place. */
async function omitReturned(context: ClientContext, state: MovedState, federationId: FederationId): Promise<Source> {
  const [federation, keys] = [await openFederation(context, federationId), await readState(context)];
  const { size } = federation.config;
  const omit = async (part: Part, find: (search: Search) => Promise<Returned>): Promise<void> => {
    const { texts } = await find({
      digests: textsOf(part).map(digestOf),
      need: size.approvalThreshold,
      isOptional: true,
    });
    replaceTexts(part, (text) => (texts.has(digestOf(text)) ? OMITTED + digestOf(text) : text));
  };
  await Promise.all([
    omit(federationIn(state, federationId), (search) =>
      findFederationStatements(context, federation.guardians, search),
    ),
    ...backupsIn(state, federationId).map((part) =>
      omit(part, (search) => findBackupStatements(context, federation, getOwnerKey(keys, part), search)),
    ),
  ]);
  const guardians = [...federation.urls].map(([index, urls]) => ({ index, urls }));
  return { federationId, guardians, enough: size.rejectionsToClose };
}

/** Reverses {@link omitReturned}. */
async function restoreOmitted(context: ClientContext, state: MovedState, from: Source): Promise<void> {
  const { federationId, guardians, enough } = from;
  const restore = async (part: Part, find: (search: Search) => Promise<Returned>): Promise<void> => {
    const digests = textsOf(part).flatMap((text) => omittedDigest(text) ?? []);
    const { texts, outcomes } = await find({ digests, need: 1 });
    if (digests.some((digest) => !texts.has(digest))) {
      const got = outcomes.filter(({ kind }) => kind === 'ok').length;
      if (got < enough) throw new TooFewGuardiansError('move', enough, got, outcomes);
      throw new InputError('STATE_OUTDATED', 'the backups or guardians have changed since the export: export again');
    }
    replaceTexts(part, (text) => texts.get(omittedDigest(text) ?? '') ?? text);
  };
  const own = federationIn(state, federationId);
  const nodes = guardians.map(({ index, urls }) => new GuardianApi(index, urls, context.transport));
  await restore(own, (search) => findFederationStatements(context, nodes, search));
  // The federation and the keys are whole now, which is enough to ask for the backups.
  const asking = {
    ...context,
    store: memoryStore(JSON.stringify({ ...state, federations: own.entries, backups: [] })),
  };
  const [federation, keys] = [await openFederation(asking, federationId), await readState(asking)];
  for (const part of backupsIn(state, federationId))
    await restore(part, (search) => findBackupStatements(asking, federation, getOwnerKey(keys, part), search));
}

async function openMove(text: string, passphrase: string): Promise<z.output<typeof move>> {
  const bytes = readOrRefuse(() => decodeBase32(text));
  if (bytes.length <= STATE_SALT_BYTES) throw damaged();
  const [salt, sealed] = [bytes.subarray(0, STATE_SALT_BYTES), bytes.subarray(STATE_SALT_BYTES)];
  const { content: packed, key } = await openState([sealed], salt, passphrase, AAD);
  key.fill(0);
  // fflate never grows `out`. It drops what does not fit.
  const inflated = readOrRefuse(() => inflateSync(packed, { out: new Uint8Array(MAX_STATE_BYTES + 1) }));
  if (inflated.length > MAX_STATE_BYTES)
    throw new InputError('STATE_MALFORMED', `moved state must be at most ${String(MAX_STATE_BYTES)} bytes`);
  return parseStored(
    move,
    readOrRefuse((): unknown => JSON.parse(fromUtf8(inflated))),
  );
}

const damaged = (): InputError => new InputError('STATE_MALFORMED', 'moved state is truncated or damaged');

function readOrRefuse<T>(read: () => T): T {
  try {
    return read();
  } catch {
    // No cause: a SyntaxError quotes the text, which contains keys.
    throw damaged();
  }
}

/** Fields that one request to the guardians can fill. */
interface Part {
  readonly entries: readonly Record<string, unknown>[];
  readonly fields: readonly string[];
}

const federationIn = ({ federations }: MovedState, federationId: FederationId): Part => ({
  entries: federations.filter((entry) => entry.federationId === federationId),
  fields: FEDERATION_FIELDS,
});

/** One part for each owner key, because a key sees only its own backups. */
function backupsIn({ backups }: MovedState, federationId: FederationId) {
  const held = backups.filter((backup) => backup.federationId === federationId);
  return [...new Set(held.map(({ ownerKey }) => ownerKey))].map((ownerKey) => {
    const entries = held.filter((backup) => backup.ownerKey === ownerKey);
    return { federationId, ownerKey, entries, fields: BACKUP_FIELDS };
  });
}

const omittedDigest = (text: string): string | null => (text.startsWith(OMITTED) ? text.slice(OMITTED.length) : null);

const textsOf = ({ entries, fields }: Part): string[] =>
  entries.flatMap((entry) => fields.flatMap((field) => textsIn(entry[field])));

/** Replaces every string of a part, in place. */
function replaceTexts({ entries, fields }: Part, replace: (text: string) => string): void {
  const revive = (_: string, value: unknown): unknown => (typeof value === 'string' ? replace(value) : value);
  for (const entry of entries) {
    for (const field of fields.filter((name) => name in entry))
      entry[field] = JSON.parse(JSON.stringify(entry[field]), revive);
  }
}
