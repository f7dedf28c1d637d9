/** Fixtures for epoch transitions: an invite, a device, and a federation that changes epoch on a request. */
import { decodeBase64url } from '@wardkeep/crypto/internal';
import { encodeInvite, type FederationResponse } from '@wardkeep/protocol/internal';
import {
  announceUrls,
  guardianAt,
  withFaults,
  type Fault,
  type InMemoryNodes,
  type NodeScript,
  type TestFederation,
  type TestTransport,
} from '@wardkeep/testing';
import { clientContext, type ClientContext, type DeviceStore } from '../core/index.js';

/** Leads to the first three guardians of a config, whoever they are by now. */
export function inviteTo({ config, guardians }: TestFederation): string {
  return encodeInvite({
    federationId: decodeBase64url(config.federationId),
    epoch: config.epoch,
    configHash: decodeBase64url(config.id),
    guardianUrls: guardians.slice(0, 3).map(({ url }) => url),
    enrolmentToken: new Uint8Array(16).fill(9),
  });
}

/** A device without patience. */
export function deviceOf(store: DeviceStore, transport: TestTransport, ...faults: readonly Fault[]): ClientContext {
  const patience = { retries: 0, backoffMs: 1, hedgeAfterMs: 1000, timeoutMs: 5000 };
  return clientContext({ store, patience, transport: withFaults(transport, ...faults) });
}

/** The federation moves before the first request for a path is answered. */
export function changeEpochAt(path: string, move: () => Promise<unknown>): Fault {
  let moving: Promise<unknown> | undefined;
  return async (request, next) => {
    if (request.path === path) await (moving ??= move());
    return next(request);
  };
}

/**
 * A guardian answers elsewhere from now on, and all guardians know that it has said so.
 *
 * @returns its signed word on it
 */
export function changeAddress({ federation, transport }: InMemoryNodes, index: number, url: string): string {
  const { signing, url: before, announcement } = guardianAt(federation, index);
  const { text } = announceUrls(signing, [url], announcement.body.issuedAt + 1000, federation.config.epoch);
  transport.nodes.set(url, transport.nodes.get(before)!);
  transport.nodes.delete(before);
  for (const [place, script] of transport.nodes) transport.nodes.set(place, withAnnouncement(script, text));
  return text;
}

/** A node that passes on one more announcement. */
export function withAnnouncement(script: NodeScript, text: string): NodeScript {
  const federation = script.federation as () => FederationResponse;
  return {
    ...script,
    federation: () => ({ ...federation(), announcements: [...federation().announcements, text] }),
  };
}
