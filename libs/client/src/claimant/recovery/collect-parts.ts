/** The release phase: collects the parts of t guardians and decrypts the backup. */
import { decodeBase64url, parsePoint, generateKemKeyPair, pause } from '@wardkeep/crypto/internal';
import {
  buildReleaseRequest,
  combineReleasedParts,
  openBackup,
  openReleasedParts,
  requirePayload,
  type Bundle,
  type ReleasedParts,
  buildKemOffer,
  suiteOf,
} from '@wardkeep/protocol/internal';
import { federationTime } from '../../core/clock-correction.js';
import {
  collect,
  InputError,
  quorumError,
  releaseBytes,
  Transfer,
  type ClientContext,
  type GuardianApi,
  type Outcome,
  type RequestOptions,
} from '../../core/index.js';
import { respondersFirst } from './collect-tickets.js';
import type { CorrectGuess } from './evaluate-guess.js';

/** A decrypted backup. */
export interface OpenedBackup {
  readonly bundle: Bundle;
  readonly outcomes: readonly Outcome<ReleasedParts>[];
  /** Release statements of the guardians that sent parts. */
  readonly releases: readonly string[];
}

/**
 * Requests parts from t guardians and the payload from one of them, then decrypts the backup.
 *
 * @throws TooFewGuardiansError, RefusedError
 * @throws InputError BACKUP_DAMAGED if verified parts do not decrypt the backup
 */
export async function collectParts(context: ClientContext, correct: CorrectGuess): Promise<OpenedBackup> {
  const { guess, keys, rwd } = correct;
  const { size } = guess.claim.federation.config;
  const transfer = downloadOf(context, correct, Infinity);
  // Two downloads of a large payload would only halve each other's speed. A stalled one times out.
  const payload = new PayloadScheduler(transfer === undefined ? context.patience.hedgeAfterMs / 2 : Infinity);
  // Verified parts of guardians whose payload is damaged. They count as failed, but their parts still open the backup.
  const spare: ReleasedParts[] = [];
  const hasQuorum = (found: readonly { readonly value: ReleasedParts }[]): boolean =>
    size.hasRecoverQuorum([...found.map(({ value }) => value), ...spare].map(({ guardian }) => guardian));
  const responders = correct.outcomes.filter(({ kind }) => kind === 'ok').map(({ index }) => index);
  const { ok, outcomes } = await collect<ReleasedParts>(
    context,
    respondersFirst(guess, responders),
    (guardian, options) => askOne(context, correct, guardian, { payload, spare }, options),
    {
      step: 'release',
      firstWave: size.recoverThreshold,
      transfer,
      isEnough: (found) => hasQuorum(found) && payload.bytes !== null,
    },
  );
  if (!hasQuorum(ok)) throw quorumError('release', size.recoverThreshold, outcomes);
  const parts = [...new Map([...spare, ...ok.map(({ value }) => value)].map((each) => [each.guardian, each])).values()];
  const holders = ok.map(({ index }) => index).filter((index) => !payload.failed.has(index));
  const { bytes, outcomes: again } =
    payload.bytes === null ? await collectPayload(context, correct, holders) : { bytes: payload.bytes, outcomes: [] };
  if (bytes === null) throw quorumError('release', 1, again.length === 0 ? outcomes : again);
  try {
    const releaseKey = parsePoint(decodeBase64url(guess.header.releaseKey));
    const { releaseSecret, shards } = combineReleasedParts(parts, releaseKey, size);
    const { body: manifest } = guess.backup.manifest;
    const { path, stretched } = guess;
    const released = { manifest, path, stretched, rwd: rwd.reveal(), releaseSecret, shards, payload: bytes };
    const bundle = await openBackup(released);
    releaseSecret.fill(0);
    return { bundle, outcomes: [...outcomes, ...again], releases: parts.map(({ statement }) => statement.text) };
  } catch (cause) {
    throw new InputError('BACKUP_DAMAGED', 'the backup cannot be decrypted although every part is valid', {
      cause,
    });
  } finally {
    releaseBytes(bytes, context.transport);
    for (const secret of [rwd, keys.manifestKey]) secret.wipe();
    for (const each of parts) wipeParts(each);
  }
}

/** Requests the payload again, if the parts arrived but the guardian asked for the payload failed. */
async function collectPayload(
  context: ClientContext,
  correct: CorrectGuess,
  holders: readonly number[],
): Promise<Pick<PayloadScheduler, 'bytes'> & { readonly outcomes: readonly Outcome<ReleasedParts>[] }> {
  const payload = new PayloadScheduler(0);
  const spare: ReleasedParts[] = [];
  const { outcomes, ok } = await collect<ReleasedParts>(
    context,
    respondersFirst(correct.guess, holders),
    (guardian, options) => askOne(context, correct, guardian, { payload, spare }, options),
    { step: 'release', need: 1, firstWave: 1, transfer: downloadOf(context, correct, 1) },
  );
  for (const each of [...ok.map(({ value }) => value), ...spare]) wipeParts(each);
  return { bytes: payload.bytes, outcomes };
}

function downloadOf(context: ClientContext, { guess }: CorrectGuess, concurrency: number): Transfer | undefined {
  const bytes = guess.backup.manifest.body.payload.length;
  return Transfer.of(context, { step: 'release', bytes, copies: 1, concurrency });
}

function wipeParts({ shard, releasePart, blindingPart }: ReleasedParts): void {
  for (const part of [shard, releasePart, blindingPart]) part?.fill(0);
}

async function askOne(
  context: ClientContext,
  correct: CorrectGuess,
  guardian: GuardianApi,
  { payload, spare }: { readonly payload: PayloadScheduler; readonly spare: ReleasedParts[] },
  options: RequestOptions,
): Promise<ReleasedParts> {
  const { guess, attempt, keys } = correct;
  const { claim, backup, path, commitments } = guess;
  const { membership, config } = claim.federation;
  const { index } = guardian;
  const { manifest } = backup;
  const kemKey = suiteOf(config) === 'wardkeep-2' ? generateKemKeyPair(context.rng) : undefined;
  await pause();
  const kem = kemKey && buildKemOffer(kemKey, context.rng);
  const wanted = { claimId: claim.claimId, manifestId: manifest.id, path, attempt, guardianIndex: index, kem };
  const signers = { session: claim.session.signing, claimKey: keys.claimKey };
  const request = buildReleaseRequest(wanted, config, signers, federationTime(context, config), context.rng);
  const turn = payload.claim(index);
  const withPayload = turn !== null;
  try {
    const response = await guardian.release({ request: request.text, withPayload, ...(kem && { kem }) }, options);
    const expected = {
      membership,
      index,
      claimId: claim.claimId,
      manifestId: manifest.id,
      path,
      requestId: request.id,
      shardDigest: commitments.shardDigests.get(index) ?? '',
      commitments: commitments.release,
      isBlinded: commitments.isBlinded,
    };
    const parts = await openReleasedParts(response, expected, kemKey ?? claim.session.sealing);
    try {
      if (withPayload) payload.bytes = checkedPayload(response.payload, correct);
    } catch (error) {
      spare.push(parts);
      throw error;
    }
    return parts;
  } finally {
    kemKey?.wipe();
    if (turn !== null) payload.giveUp(turn, index);
  }
}

function checkedPayload(bytes: Uint8Array = new Uint8Array(), { guess }: CorrectGuess): Uint8Array {
  requirePayload(bytes, guess.backup.manifest.body.payload);
  return bytes;
}

/**
 * Asks one guardian at a time for the payload. The next is asked when the previous one fails or is slow, so that a
 * guardian cannot stall a recovery by withholding it.
 */
class PayloadScheduler {
  /** The verified payload, once received. */
  bytes: Uint8Array | null = null;
  /** Guardians that were asked for the payload and did not deliver it. */
  readonly failed = new Set<number>();
  #askedAt: number | null = null;
  #turn = 0;

  /** @param hedgeAfterMs - milliseconds after which another guardian may be asked too */
  constructor(private readonly hedgeAfterMs: number) {}

  /** @returns a turn number if the caller should request the payload; otherwise null */
  claim(index: number): number | null {
    // Without hedging, the retries of one guardian would keep the others waiting.
    if (this.hedgeAfterMs === Infinity && this.failed.has(index)) return null;
    const now = performance.now();
    if (this.bytes !== null || (this.#askedAt !== null && now - this.#askedAt < this.hedgeAfterMs)) return null;
    this.#askedAt = now;
    return ++this.#turn;
  }

  /** Ends a turn, so that the next caller may request the payload. */
  giveUp(turn: number, index: number): void {
    if (this.bytes === null) this.failed.add(index);
    if (turn === this.#turn) this.#askedAt = null;
  }
}
