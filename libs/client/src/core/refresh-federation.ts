/** Updates the stored membership and addresses of a federation. */
import { cryptoReady } from '@wardkeep/crypto/internal';
import {
  collectHomeVotes,
  collectWindingDown,
  findHome,
  listHomes,
  type Membership,
  takesHomeVote,
  toMembershipRecord,
  type FederationId,
  type UrlAnnouncement,
  suiteOf,
} from '@wardkeep/protocol/internal';
import { clockCorrection, federationTime } from './clock-correction.js';
import { confirmCurrent } from './confirm-current.js';
import {
  changeState,
  withProgress,
  FederationSplitError,
  getFederationState,
  learnAnnouncements,
  openFederation,
  readState,
  withEntry,
  type ClientContext,
  type DeviceState,
  type FederationState,
  type JoinedFederation,
  TooFewGuardiansError,
  hasEpochMismatch,
} from './index.js';

/**
 * Confirms a joined federation's config with q guardians, and stores any later epoch and new addresses. Other
 * operations call it when they need to.
 *
 * @example
 * ```ts
 * const { config } = await refreshFederation(context);
 * console.log(`epoch ${config.epoch} has ${config.guardians.length} guardians`);
 * ```
 * @param federationId - optional if the device has joined only one
 * @throws InputError NOT_JOINED
 * @throws TooFewGuardiansError if fewer than q guardians confirm the config
 * @throws FederationSplitError if two configs are current
 */
export async function refreshFederation(
  context: ClientContext,
  federationId?: FederationId,
): Promise<JoinedFederation> {
  await cryptoReady();
  const { membership } = await openFederation(context, federationId);
  const { announcements } = getFederationState(await readState(context), membership.federationId);
  const known = new Map<string, UrlAnnouncement>();
  learnAnnouncements(known, announcements, membership);
  const federation = await withProgress(context, 'check-currency', () =>
    recordingSplits(context, () => confirmCurrent(context, membership, known)),
  );
  await changeState(context, (state) =>
    withFederation(state, {
      ...getFederationState(state, federation.federationId),
      ...stateOf(context, federation, known, getFederationState(state, federation.federationId)),
    }),
  );
  return federation;
}

/** Runs `work`, and records a FederationSplitError before rethrowing it. That blocks all use of the federation. */
export async function recordingSplits<T>(context: ClientContext, work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    if (error instanceof FederationSplitError) {
      const { federationId, one, other } = error;
      await changeState(context, (state) => ({
        ...state,
        federations: state.federations.map((entry) =>
          entry.federationId === federationId ? { ...entry, membership: one, split: other } : entry,
        ),
      }));
    }
    throw error;
  }
}

/** The stored fields of a freshly confirmed federation. */
export function stateOf(
  context: Pick<ClientContext, 'clock' | 'store'>,
  { membership, windingDown, homeVotes }: JoinedFederation,
  known: ReadonlyMap<string, UrlAnnouncement>,
  before: Pick<FederationState, 'windingDown' | 'highestEpoch' | keyof StoredHome> | undefined,
): Pick<FederationState, 'membership' | 'announcements' | 'highestEpoch' | 'checkedAt' | 'windingDown'> & StoredHome {
  // Wind-down declarations are irrevocable, so known ones are kept.
  const declared = collectWindingDown([...(before?.windingDown ?? []), ...windingDown], membership);
  return {
    membership: toMembershipRecord(membership),
    announcements: [...known.values()].map(({ text }) => text),
    highestEpoch: Math.max(membership.current.epoch, before?.highestEpoch ?? 1),
    // The correction of a wrong clock is not stored, so the next enrolment must ask again.
    checkedAt: context.clock.now() - (clockCorrection(context, membership) === 0 ? 0 : CURRENT_FOR_MS),
    ...(declared.size === 0 ? {} : { windingDown: [...declared.values()].map(({ text }) => text) }),
    ...homeStateOf(membership, homeVotes, federationTime(context, membership), before),
  };
}

type StoredHome = Pick<FederationState, 'home' | 'formerHomes'>;

/** The stored votes count too, so that guardians cannot take a device back to an earlier home by leaving votes out. */
export function homeStateOf(
  membership: Membership,
  votes: readonly string[],
  now: number,
  before: StoredHome = {},
): StoredHome {
  const stored = collectHomeVotes(before.home ?? [], membership);
  const unknown = votes.filter((text) => before.home?.includes(text) !== true);
  const former = findHome(stored, membership);
  const given = collectHomeVotes(unknown, membership);
  const taken = given.filter((vote) => takesHomeVote(vote, former, membership, now));
  const home = findHome([...stored, ...taken], membership);
  if (home === null) return {};
  const signed = listHomes([...stored, ...given], membership).map(({ url }) => url);
  const known = new Set([...(before.formerHomes ?? []), ...signed]);
  known.delete(home.url);
  return { home: [...home.proof], ...((known.size > 0 || before.formerHomes) && { formerHomes: [...known] }) };
}

/** Adds or replaces one federation in the state. */
export function withFederation(state: DeviceState, entry: FederationState): DeviceState {
  return {
    ...state,
    federations: withEntry(state.federations, entry, (old) => old.federationId === entry.federationId),
  };
}

/** Milliseconds for which a config confirmed by q guardians is used without asking again. */
export const CURRENT_FOR_MS = 10 * 60_000;

/**
 * A suite 1 config is always stale. Guardians that have switched would refuse X25519 parcels, but only after those were
 * exposed.
 */
export async function refreshIfStale(context: ClientContext, federation: JoinedFederation): Promise<JoinedFederation> {
  const { checkedAt } = getFederationState(await readState(context), federation.federationId);
  const age = context.clock.now() - checkedAt;
  const isFresh = age >= 0 && age < CURRENT_FOR_MS && suiteOf(federation.config) === 'wardkeep-2';
  return isFresh && clockCorrection(context, federation) === 0
    ? federation
    : refreshFederation(context, federation.federationId);
}

/** Opens a federation in order to send it an identity, and first learns of a switch to suite 2. */
export async function openForClaim(context: ClientContext, federationId?: FederationId): Promise<JoinedFederation> {
  const federation = await openFederation(context, federationId);
  if (suiteOf(federation.config) === 'wardkeep-2') return federation;
  return refreshFederation(context, federation.federationId).catch((error: unknown) => {
    // One guardian is enough to open a claim, which reports the others itself.
    if (error instanceof TooFewGuardiansError && !hasEpochMismatch(error.outcomes)) return federation;
    throw error;
  });
}
