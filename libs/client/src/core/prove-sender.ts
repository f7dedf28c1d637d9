/** Lets a device whose address has used up a guardian's allowance go on with the allowance of one of its keys. */
import { inSteps, signingKeyPairFromSeed } from '@wardkeep/crypto/internal';
import {
  CHALLENGE_LIFETIME_MS,
  inviteKeyOf,
  SENDER_KINDS,
  SENDER_PARAMETER,
  type SenderKey,
  signSenderProof,
} from '@wardkeep/protocol/internal';
import * as z from 'zod';
import type { ClientContext } from './context.js';
import type { DeviceState } from './state/device-state.js';
import { type DeviceStore, readState } from './state/store.js';
import type { GuardianTransport, TransportRequest, TransportResponse } from './transport.js';

/** A key that is derived only if a guardian limits the address. */
interface HeldKey extends Omit<SenderKey, 'key'> {
  /** The text by which a request would name it. */
  readonly name?: string;
  readonly derive: () => SenderKey['key'];
}

/** A context that may also hold a key which the device does not store. */
export type SenderContext = Pick<ClientContext, 'transport' | 'store' | 'clock' | 'rng'> & {
  readonly unstoredKey?: HeldKey;
};

/** Adds the key of an admission code, or of an invite that is not stored yet. */
export const withUnstoredKey = (context: ClientContext, unstoredKey: HeldKey): ClientContext & SenderContext => ({
  ...context,
  unstoredKey,
});

const limitedResponse = z.object({ code: z.literal('RATE_LIMITED'), challenge: z.int().min(0) });

/** Each device's latest challenges, by federation and guardian, so that its further requests are not refused first. */
const challenges = new WeakMap<DeviceStore, Map<string, { readonly challenge: number; readonly at: number }>>();

/**
 * The transport to one guardian. If he limits the address, it repeats the request at once with sender proofs, and adds them to
 * the requests of the next minutes. Until then it adds nothing, so most guardians never see a key in a URL.
 */
export function provingSender(context: SenderContext, federationId: string, guardianIndex: number): GuardianTransport {
  const { transport, store, clock, rng } = context;
  const known = challenges.get(store) ?? new Map<string, { readonly challenge: number; readonly at: number }>();
  challenges.set(store, known);

  const nameOf = ({ url, path }: TransportRequest): string => `${federationId} ${url.slice(0, -path.length)}`;

  async function send(request: TransportRequest, query = ''): Promise<TransportResponse> {
    const response = await transport.send(query === '' ? request : { ...request, url: `${request.url}?${query}` });
    const challenge = response.status === 429 ? limitedResponse.safeParse(response.body).data?.challenge : undefined;
    if (challenge !== undefined) known.set(nameOf(request), { challenge, at: clock.now() });
    return response;
  }

  function findChallenge(request: TransportRequest): number | null {
    const last = known.get(nameOf(request));
    return last !== undefined && Math.abs(clock.now() - last.at) < CHALLENGE_LIFETIME_MS / 2 ? last.challenge : null;
  }

  async function queryOf({ path, body }: TransportRequest, challenge: number): Promise<string> {
    const held = [...listKeys(await readState(context), federationId), ...[context.unstoredKey ?? []].flat()];
    const target = { federationId, guardianIndex, path, challenge };
    const parameters = [];
    for (const { derive, ...each } of chooseKeys(held, body)) {
      const proof = await inSteps(() => signSenderProof({ ...each, key: derive() }, target, rng));
      parameters.push(`${SENDER_PARAMETER}=${proof}`);
    }
    return parameters.join('&');
  }

  return {
    async send(request) {
      const earlier = findChallenge(request);
      if (earlier !== null) return send(request, await queryOf(request, earlier));
      const response = await send(request);
      const challenge = response.status === 429 ? findChallenge(request) : null;
      const query = challenge === null ? '' : await queryOf(request, challenge);
      return query === '' ? response : send(request, query);
    },
  };
}

function listKeys({ federations, owners, claims }: DeviceState, federationId: string): HeldKey[] {
  const isHere = (entry: { readonly federationId: string }): boolean => entry.federationId === federationId;
  const token = federations.find(isHere)?.token ?? null;
  return [
    ...(token === null ? [] : [{ kind: 'invite' as const, derive: () => inviteKeyOf(token.reveal()) }]),
    ...owners.filter(isHere).map(({ key, seed }) => ({
      kind: 'owner' as const,
      name: key,
      derive: () => signingKeyPairFromSeed(seed.reveal()),
    })),
    ...claims.filter(isHere).flatMap(({ claimId, keys }) => {
      if (keys === null) return [];
      const derive = () => signingKeyPairFromSeed(keys.signingSeed.reveal());
      return [{ kind: 'claim' as const, name: claimId, claimId, derive }];
    }),
  ];
}

/**
 * One key of each kind: the one that the request names, or else the newest. The guardian charges the first that he knows, so
 * named keys come first, and spare the invite that others share.
 */
function chooseKeys(held: readonly HeldKey[], body: unknown): HeldKey[] {
  const text = JSON.stringify({ ...(body as object | undefined), payload: undefined });
  const isNamed = ({ name }: HeldKey): boolean => name !== undefined && text.includes(name);
  return SENDER_KINDS.flatMap((kind) => {
    const ofKind = held.filter((each) => each.kind === kind);
    return ofKind.findLast(isNamed) ?? ofKind.at(-1) ?? [];
  }).toSorted((a, b) => Number(isNamed(b)) - Number(isNamed(a)));
}
