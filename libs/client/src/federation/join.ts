/** Joins a federation with an invite. */
import { decodeBase64url, encodeBase64url, SecretBytes, inSteps } from '@wardkeep/crypto/internal';
import {
  ANY_GUARDIAN_INDEX,
  inviteKeyOf,
  ProtocolError,
  parseInvite,
  parsePaperCode,
  type IdentityInput,
  parseNodeAddress,
  type FederationId,
  type Invite,
  type Membership,
  type ProtocolErrorCode,
  type UrlAnnouncement,
  federationIdField,
} from '@wardkeep/protocol/internal';
import { EarlyNodeError } from '@wardkeep/protocol/internal/early-format';
import { confirmCurrent } from '../core/confirm-current.js';
import {
  changeState,
  collect,
  withProgress,
  GuardianApi,
  memoryStore,
  mergeMemberships,
  openFederation,
  learnAnnouncements,
  readState,
  TooFewGuardiansError,
  type ClientContext,
  type JoinedFederation,
  type Outcome,
} from '../core/index.js';
import { verifiedMembershipInSteps } from '../core/merge-memberships.js';
import { provingSender, withUnstoredKey } from '../core/prove-sender.js';
import { recordingSplits, stateOf, withFederation } from '../core/refresh-federation.js';
import { beginOperation } from '../core/spare-time.js';
import { FIRST_WAVE } from './ask-ahead.js';

/**
 * Joins the federation of an invite: fetches its membership, verifies the chain from the federation id, and collects
 * freshness proofs from q guardians. Offline, faulty and foreign nodes are skipped. Joining again updates the stored
 * federation. An expired or used-up invite can still join, but cannot enrol. If the invite's addresses are dead, those
 * that the device has stored for that federation are tried.
 *
 * @example
 * ```ts
 * const { federationId, membership } = await join(context, invite);
 * console.log(`joined ${membership.name}`);
 * ```
 * @throws ProtocolError INVITE_…; WRONG_FEDERATION, WRONG_CONFIG or EPOCH_STALE if every node of the invite fails that
 *   way; NODE_EARLY_FORMAT
 * @throws TooFewGuardiansError if no node has the config, or fewer than q guardians confirm it
 * @throws FederationSplitError if two configs are current
 */
export async function join(context: ClientContext, inviteText: string): Promise<JoinedFederation> {
  context = await beginOperation(context);
  return confirmAndStore(context, await discover(context, inviteText));
}

/**
 * As {@link join}, but first asks further addresses, so that an invite, kit or letter works even if all its own are dead.
 * They are not trusted: a chain must verify from the invite's federation id. One that is no guardian of it is ignored.
 */
export async function joinVia(
  context: ClientContext,
  inviteText: string,
  urls: readonly string[],
): Promise<JoinedFederation> {
  context = await beginOperation(context);
  return confirmAndStore(context, await discover(context, inviteText, urls.map(parseNodeAddress)));
}

/**
 * Finds the guardians of a joined federation again, through untrusted addresses from a link or from the user. Their chain
 * must continue the stored one, and q guardians must confirm it. Only addresses that guardians have signed are stored.
 *
 * @throws InputError NOT_JOINED
 * @throws ProtocolError ADDRESS_INVALID, ADDRESS_INSECURE; otherwise as {@link join}
 */
export async function reconnect(
  context: ClientContext,
  federationId: FederationId,
  urls: readonly string[],
): Promise<JoinedFederation> {
  context = await beginOperation(context);
  const { config } = await openFederation(context, federationId);
  const invite = {
    federationId: decodeBase64url(federationId),
    epoch: config.epoch,
    configHash: decodeBase64url(config.id),
    guardianUrls: urls.map(parseNodeAddress),
  };
  // Not the stored addresses: a former guardian's prompt but outdated chain would start a wait for the dead ones.
  return confirmAndStore(context, await discoverAt(context, invite, () => invite.guardianUrls));
}

/** A federation with a verified membership that is not yet confirmed as current. */
interface DiscoveredFederation extends FoundMembership {
  readonly federationId: FederationId;
  readonly invite: Invite;
  /** The member whom the invite names, if it is a slip. */
  readonly slipOwner?: IdentityInput | undefined;
}

/**
 * Fetches and verifies the membership of an invite's federation. Throws as {@link join}.
 *
 * @param firstUrls - untrusted addresses to ask before the invite's
 */
export async function discover(
  context: ClientContext,
  inviteText: string,
  firstUrls: readonly string[] = [],
): Promise<DiscoveredFederation> {
  const invite = parseInvite(inviteText);
  const paper = invite.enrolmentToken === undefined ? null : parsePaperCode(inviteText);
  const found = await discoverAt(context, invite, (stored) => [...firstUrls, ...invite.guardianUrls, ...stored]);
  return { ...found, slipOwner: paper?.kind === 'slip' ? paper.owner : undefined };
}

async function discoverAt(
  context: ClientContext,
  invite: Invite,
  chooseUrls: (storedUrls: readonly string[]) => readonly string[],
): Promise<DiscoveredFederation> {
  const federationId = federationIdField.parse(encodeBase64url(invite.federationId));
  const stored = (await readState(context)).federations.find((federation) => federation.federationId === federationId);
  const floor = Math.max(invite.epoch, stored?.highestEpoch ?? 1);
  const joined = stored === undefined ? [] : [await openFederation(context, federationId)];
  const storedUrls = joined.flatMap(({ urls }) => [...urls.values()].flat());
  const urls = [...new Set(chooseUrls(storedUrls))];
  const found = await withProgress(context, 'find-federation', () =>
    findMembership(context, urls, invite, federationId, floor),
  );
  const known = joined.map(({ membership }) => membership);
  const membership = await recordingSplits(context, async () => [...known, found.membership].reduce(mergeMemberships));
  await inSteps(() => learnAnnouncements(found.announcements, stored?.announcements ?? [], membership));
  return { ...found, membership, federationId, invite };
}

/**
 * Confirms a discovered config with q guardians and stores the federation as joined.
 *
 * @throws TooFewGuardiansError if fewer than q guardians confirm it
 */
export async function confirmAndStore(context: ClientContext, found: DiscoveredFederation): Promise<JoinedFederation> {
  const { federationId, invite } = found;
  const federation = await withProgress(context, 'check-currency', () =>
    recordingSplits(context, () =>
      confirmCurrent(holding(context, invite), found.membership, found.announcements, found.nodes),
    ),
  );
  await changeState(context, (state) => {
    const before = state.federations.find((entry) => entry.federationId === federationId);
    const token =
      invite.enrolmentToken === undefined ? (before?.token ?? null) : SecretBytes.from(invite.enrolmentToken);
    return withFederation(state, {
      ...before,
      federationId,
      joinedAt: before?.joinedAt ?? context.clock.now(),
      token,
      slipOwner: invite.enrolmentToken === undefined ? before?.slipOwner : found.slipOwner,
      ...stateOf(context, federation, found.announcements, before),
    });
  });
  return federation;
}

/** Verifies an invite's federation as {@link join} does on a new device, and throws as it does, but uses no stored state. */
export async function verifyInvite(context: ClientContext, inviteText: string): Promise<Membership> {
  const invite = parseInvite(inviteText);
  const federationId = federationIdField.parse(encodeBase64url(invite.federationId));
  const found = await findMembership(context, invite.guardianUrls, invite, federationId, invite.epoch);
  return (await confirmCurrent(context, found.membership, found.announcements, found.nodes)).membership;
}

/** Lets guardians charge requests to an invite that the device has not stored yet. */
const holding = (context: ClientContext, { enrolmentToken: token }: Invite): ClientContext =>
  token === undefined ? context : withUnstoredKey(context, { kind: 'invite', derive: () => inviteKeyOf(token) });

interface FoundMembership {
  readonly membership: Membership;
  readonly announcements: Map<string, UrlAnnouncement>;
  /** Clients for the URLs that were tried. */
  readonly nodes: readonly GuardianApi[];
}

/** Merges every membership whose chain verifies from the federation id. Freshness is checked afterwards. */
async function findMembership(
  context: ClientContext,
  urls: readonly string[],
  invite: Invite,
  federationId: FederationId,
  floor: number,
): Promise<FoundMembership> {
  // These addresses may be anyone's, so they learn of no key that the device stores.
  const transport = provingSender(
    { ...holding(context, invite), store: memoryStore() },
    federationId,
    ANY_GUARDIAN_INDEX,
  );
  const nodes = urls.map((url, at) => new GuardianApi(-(at + 1), [url], transport));
  const { ok, outcomes } = await collect(
    context,
    nodes,
    async (node, options) => {
      const response = await node.federation(options);
      const membership = await verifiedMembershipInSteps(response.membership, federationId);
      requireNewEnough(membership, invite, floor);
      return { membership, announcements: response.announcements };
    },
    { step: 'find-federation', need: 1, firstWave: FIRST_WAVE },
  );
  const [first, ...others] = ok.map(({ value }) => value.membership);
  if (first === undefined) {
    const isInInvite = (at: number): boolean => invite.guardianUrls.some((url) => url === urls[at]);
    const ofInvite = outcomes.filter((_, at) => isInInvite(at));
    // Another address may be anyone's. Its failure counts only if it has shown a chain of this federation.
    const ofOthers = outcomes.filter((outcome, at) => !isInInvite(at) && isOfOtherConfig(outcome));
    const reason = earlyFormatOf(outcomes, federationId) ?? sharedReason(ofInvite) ?? sharedReason(ofOthers);
    throw reason ?? new TooFewGuardiansError('find-federation', 1, 0, ofInvite);
  }
  const membership = others.reduce(mergeMemberships, first);
  const known = new Map<string, UrlAnnouncement>();
  for (const { value } of ok) await inSteps(() => learnAnnouncements(known, value.announcements, membership));
  return { membership, announcements: known, nodes };
}

function requireNewEnough(membership: Membership, invite: Invite, floor: number): void {
  const { current } = membership;
  if (current.epoch < floor) {
    throw new ProtocolError(
      'EPOCH_STALE',
      `config must be of epoch ${String(floor)} at least, got ${String(current.epoch)}`,
    );
  }
  if (membership.findEpoch(invite.epoch)?.id !== encodeBase64url(invite.configHash)) {
    throw new ProtocolError('WRONG_CONFIG', 'config is not the one that the invite names');
  }
}

const isOfOtherConfig = (outcome: Outcome<unknown>): boolean =>
  outcome.kind === 'invalid' && ['WRONG_CONFIG', 'EPOCH_STALE'].includes(outcome.error.reason);

/** One node is sufficient proof, because its config hashes to the id in the invite. */
function earlyFormatOf(outcomes: readonly Outcome<unknown>[], federationId: FederationId): EarlyNodeError | null {
  const causes = outcomes.map((outcome) => (outcome.kind === 'invalid' ? outcome.error.cause : null));
  const early = causes.filter((cause) => cause instanceof EarlyNodeError);
  return early.find((error) => error.federationId === federationId) ?? null;
}

/** If every node of the invite fails the same check, the invite is at fault and a retry cannot help. */
function sharedReason(outcomes: readonly Outcome<unknown>[]): ProtocolError | null {
  const reasons = new Set(outcomes.map((outcome) => (outcome.kind === 'invalid' ? outcome.error.reason : 'OTHER')));
  const [reason] = reasons;
  if (reasons.size !== 1 || !INVITE_FAULT_CODES.some((code) => code === reason)) return null;
  return new ProtocolError(reason as ProtocolErrorCode, 'no node in the invite has the expected config');
}

const INVITE_FAULT_CODES: readonly ProtocolErrorCode[] = ['WRONG_FEDERATION', 'WRONG_CONFIG', 'EPOCH_STALE'];
