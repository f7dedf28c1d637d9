/** Keeps a device from saving or checking in during a claim without asking its holder (docs/adr/devices.md). */
import {
  isClosedStatus,
  parseEnvelopeOf,
  parseGuardianIndex,
  verificationWords,
  type CheckUpResponse,
} from '@wardkeep/protocol/internal';
import {
  changeState,
  ClaimOpenError,
  collect,
  groupByAgreement,
  InputError,
  quorumError,
  readState,
  type ClientContext,
  type DeviceState,
  type JoinedFederation,
  type OkOutcome,
  type OpenClaim,
  type StoredBackup,
  type StoredOwner,
} from '../core/index.js';
import { isOwnClaim } from './answers.js';
import { requestHealth } from './health/request.js';
import { getOwnerKey } from './owner-key.js';
import { storedVetoesOf, veto } from './veto.js';

/** For this long after a question, the next try ignores newer claims. Otherwise a stream of them would lock her out. */
const RETRY_MS = 15 * 60_000;

const ONLY_CLAIMS = { only: 'claims' } as const;

/** What the device is about to sign. */
export interface Intent {
  /** A sign of life conflicts only with a claim of her death. `unattended` is a saving about which nobody can be asked. */
  readonly act: 'saving' | 'sign-of-life' | 'unattended';
  /** The device's items that are, or may be, under the name concerned. */
  readonly items: readonly StoredBackup[];
  /** Set if a later step of the same operation asks again. */
  readonly isPreliminary?: boolean;
}

type Report = CheckUpResponse['claims'][number];
type Listed = Pick<OpenClaim, 'kind'> & Pick<Report, 'backupId'> & { readonly claimId: OpenClaim['claimId'] };

const isLive = (status: string): boolean => !isClosedStatus(status) && status !== 'released';

function liveIn({ claims }: CheckUpResponse): Listed[] {
  return claims
    .filter(({ status, otherItem }) => isLive(status) || (otherItem !== undefined && isLive(otherItem.status)))
    .map(({ claim, backupId }) => {
      const { id, body } = parseEnvelopeOf(claim, 'claim');
      return { claimId: id, kind: body.kind, backupId };
    });
}

/**
 * Returns once no claim on these items awaits her answer. If guardians lack a veto that she gave, it is sent again.
 *
 * @throws ClaimOpenError; InputError UPDATE_PUT_OFF instead, if the act is unattended
 * @throws TooFewGuardiansError or RefusedError if fewer than q guardians list the claims
 */
export async function requireClaimsAnswered(
  context: ClientContext,
  federation: JoinedFederation,
  intent: Intent,
): Promise<void> {
  const state = await readState(context);
  const now = context.clock.now();
  const oneOfEachKey = intent.items.filter(
    (item, at, all) => all.findIndex(({ ownerKey }) => ownerKey === item.ownerKey) === at,
  );
  if (intent.act === 'unattended') {
    await Promise.all(oneOfEachKey.map((item) => requireUndisturbed(context, federation, state, intent, item)));
    return;
  }
  const perKey = await Promise.all(
    oneOfEachKey.map((item) => findUnanswered(context, federation, { state, intent, now }, item)),
  );
  const unanswered = perKey.flatMap((each) => each.unanswered);
  if (unanswered.length > 0) {
    await saveAsked(context, perKey, ({ open }, before) =>
      isRecent(before, now) ? before : { at: now, claimIds: open },
    );
    throw new ClaimOpenError(describe(unanswered, intent.items));
  }
  for (const { claimId, backupId } of perKey.flatMap((each) => each.vetoed))
    await veto(context, { claimId, backupId, federationId: federation.federationId });
  // A veto with `isVoid` holds nothing up here: its key was reported, so guardians refuse what it saves.
  if (intent.isPreliminary !== true && perKey.some(({ owner }) => owner.claimsAsked !== undefined))
    await saveAsked(context, perKey, () => undefined);
}

/**
 * A dead owner's wallet may still be running, and each version that it saved would start her heirs' wait again (promise 5). Unlike
 * her own saving, this stores no question and sends no veto. Her recovery no longer counts once it has released the item.
 */
async function requireUndisturbed(
  context: ClientContext,
  federation: JoinedFederation,
  state: DeviceState,
  { items }: Intent,
  item: StoredBackup,
): Promise<void> {
  const { size } = federation.config;
  const isHers = ({ backupId }: { readonly backupId: string }) => items.some((each) => each.backupId === backupId);
  const isRunning = ({ claim, status, otherItem }: Report): boolean => {
    const { id, body } = parseEnvelopeOf(claim, 'claim');
    if (body.kind === 'recovery' && isOwnClaim(state, id)) return isLive(status);
    return !isClosedStatus(status) || (otherItem !== undefined && isLive(otherItem.status));
  };
  const isDisturbed = ({ claims, deaths }: CheckUpResponse): boolean =>
    claims.filter(isHers).some(isRunning) || deaths.filter(isHers).some(({ isAnswered }) => !isAnswered);
  const [owner, need] = [getOwnerKey(state, item), size.approvalThreshold];
  const isPutOff = (ok: readonly OkOutcome<boolean>[]): boolean =>
    size.hasClosingRejections(ok.flatMap(({ index, value }) => (value ? parseGuardianIndex(index) : [])));
  const { ok, outcomes } = await collect(
    context,
    federation.guardians,
    async (guardian, options) =>
      isDisturbed((await requestHealth(context, federation, owner, guardian, options, ONLY_CLAIMS)).response),
    { step: 'check-up', isEnough: (ok) => ok.length >= need && (ok.every(({ value }) => !value) || isPutOff(ok)) },
  );
  if (ok.length < need) throw quorumError('check-up', need, outcomes);
  if (isPutOff(ok))
    throw new InputError('UPDATE_PUT_OFF', 'the backup was not updated, because of a claim or a death notice');
}

type Asked = StoredOwner['claimsAsked'];

const isRecent = (asked: Asked, now: number): asked is NonNullable<Asked> =>
  asked !== undefined && now >= asked.at && now < asked.at + RETRY_MS;

/** The claims that guardians list for the key of `item`. */
async function findUnanswered(
  context: ClientContext,
  federation: JoinedFederation,
  { state, intent, now }: { readonly state: DeviceState; readonly intent: Intent; readonly now: number },
  item: StoredBackup,
) {
  const { size } = federation.config;
  const owner = getOwnerKey(state, item);
  const { claimsAsked } = owner.stored;
  const conflicts = ({ claimId, kind, backupId }: Listed): boolean =>
    intent.items.some((each) => each.backupId === backupId) &&
    (kind === 'inheritance' || (intent.act === 'saving' && !isOwnClaim(state, claimId))) &&
    (!isRecent(claimsAsked, now) || claimsAsked.claimIds.includes(claimId));
  const need = size.approvalThreshold;
  // Fewer guardians could invent claims to lock her out. So many could also just refuse what she signs.
  const claimsIn = (ok: readonly OkOutcome<Listed[]>[]) =>
    groupByAgreement(
      ok.flatMap(({ index, value: listed }) => listed.map((value) => ({ index, value }))),
      ({ claimId, backupId }) => `${claimId}/${backupId}`,
    ).map(({ value, indexes }) => ({ value, isBelieved: size.hasClosingRejections(indexes.map(parseGuardianIndex)) }));
  const { ok, outcomes } = await collect(
    context,
    federation.guardians,
    async (guardian, options) =>
      liveIn((await requestHealth(context, federation, owner, guardian, options, ONLY_CLAIMS)).response),
    {
      step: 'check-up',
      // While too few report a claim, the remaining guardians decide.
      isEnough: (ok) =>
        ok.length >= need && claimsIn(ok).every(({ value, isBelieved }) => isBelieved || !conflicts(value)),
      hearsOthers: (ok) => ok.some(({ value }) => value.some(conflicts)),
    },
  );
  if (ok.length < need) throw quorumError('check-up', need, outcomes);
  const open = claimsIn(ok).flatMap(({ value, isBelieved }) => (isBelieved ? value : []));
  const conflicting = open.filter(conflicts);
  const given = storedVetoesOf(state, item.federationId).map(({ body }) => body);
  const isVetoed = ({ claimId, backupId }: Listed): boolean =>
    given.some((each) => each.claimId === claimId && each.backupId === backupId);
  return {
    owner: owner.stored,
    open: [...new Set(open.map(({ claimId }) => claimId))],
    vetoed: conflicting.filter(isVetoed),
    unanswered: conflicting.filter((each) => !isVetoed(each)),
  };
}

async function saveAsked<Found extends { readonly owner: StoredOwner }>(
  context: ClientContext,
  perKey: readonly Found[],
  next: (found: Found, before: Asked) => Asked,
): Promise<void> {
  await changeState(context, (state) => ({
    ...state,
    owners: state.owners.map((stored) => {
      const found = perKey.find(({ owner }) => owner.key === stored.key);
      return found === undefined ? stored : { ...stored, claimsAsked: next(found, stored.claimsAsked) };
    }),
  }));
}

function describe(unanswered: readonly Listed[], items: readonly StoredBackup[]): OpenClaim[] {
  return [...new Map(unanswered.map(({ claimId, kind }) => [claimId, kind]))].flatMap(([claimId, kind]) => {
    const claimed = items.filter((item) =>
      unanswered.some((each) => each.claimId === claimId && each.backupId === item.backupId),
    );
    const named = claimed.find(({ identity }) => identity !== undefined) ?? claimed[0];
    if (named === undefined) return [];
    const { federationId, identity, label } = named;
    const name = identity === undefined ? null : `${identity.givenNames} ${identity.surname}`.trim();
    const backupIds = claimed.map(({ backupId }) => backupId);
    return { federationId, claimId, kind, words: verificationWords(claimId), backupIds, name, label };
  });
}
