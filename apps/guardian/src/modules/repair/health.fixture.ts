// Damage to the databases of in-process nodes, and what operators and owners do to find it.
import { encodeBase64url, systemRng } from '@wardkeep/crypto/internal';
import type { BackupHealthResponse } from '@wardkeep/operator';
import { type Body, parseEnvelopeOf, PEER_HEADER, signResponse, signStatement } from '@wardkeep/protocol/internal';
import { Keystore } from '../../platform/keystore/keystore.js';
import { Database } from '../../platform/database/index.js';
import { eventually, type FederationNode } from '../../testing/test-federation.js';
import { CheckUpService } from '../backups/enrolment/check-up.service.js';
import { FederationService } from '../membership/federation.service.js';
import { type PeerResponse, type PeerRequest, PeerTransport } from '../peers/transport.js';
import { indexOf, type Lifetime } from '../reshare/lifetime.fixture.js';
import type { Owner } from '../reshare/owners.fixture.js';
import { AntiEntropyWorker } from './anti-entropy.worker.js';

const COLUMNS = {
  payload: ['payloads', 'content'],
  shares: ['backup_parts', 'sealed'],
  manifest: ['backups', 'manifest'],
  'epoch-part': ['epoch_parts', 'text'],
  policy: ['statements', 'text'],
  'policy-copy': ['backups', 'policy'],
  'policy-parcels': ['statements', 'attachments'],
} as const;

/** Flips one bit in the middle of a stored value. Flipping it again repairs it. */
export async function flipBit(node: FederationNode, owner: Owner, piece: keyof typeof COLUMNS): Promise<void> {
  const [table, column] = COLUMNS[piece];
  const isText = piece !== 'payload' && piece !== 'shares';
  const [key, { id }] = table === 'statements' ? ['id', owner.sealed.policy] : ['manifest_id', owner.sealed.manifest];
  await node.get(Database).write(async (tx) => {
    const shape = { [column]: isText ? 'text' : 'blob' } as const;
    const [row] = await tx.query(`SELECT ${column} FROM ${table} WHERE ${key} = ?`, [id], shape);
    const value = row![column]!;
    const bytes = typeof value === 'string' ? Buffer.from(value) : Buffer.from(value);
    bytes[bytes.length >> 1]! ^= 1;
    const sql = `UPDATE ${table} SET ${column} = ? WHERE ${key} = ? AND ${column} = ?`;
    await tx.execute(sql, [isText ? bytes.toString() : bytes, id, value]);
  });
}

export const healthOf = (node: FederationNode): Promise<BackupHealthResponse> => node.admin('GET', '/backup-health');

/** Runs a scrub on each node in turn, as an operator does. @returns What the last one shows. */
export async function scrub(...nodes: readonly FederationNode[]): Promise<BackupHealthResponse> {
  for (const node of nodes) {
    await node.admin('POST', '/backup-health/scrub');
    await eventually(async () => !(await healthOf(node)).isChecking);
  }
  return healthOf(nodes.at(-1)!);
}

/** Advances the clock and lets every guardian run the comparison that is due. */
export async function compareAfter(life: Lifetime, hours: number): Promise<void> {
  life.clock.shift += hours * 3_600_000;
  for (const node of life.guardians) await node.get(AntiEntropyWorker).step();
}

/** A node's check-up result for an owner's newest version. */
export async function checkUp(
  life: Lifetime,
  owner: Owner,
  node: FederationNode,
): Promise<'proven' | 'damaged' | 'missing'> {
  const { federationId, epoch } = (await node.get(FederationService).current()).current;
  const signer = { role: 'owner', key: encodeBase64url(owner.key.publicKey) };
  const fields = { guardianIndex: await indexOf(node), nonce: encodeBase64url(systemRng.bytes(32)) };
  const body = {
    type: 'check-up-request',
    version: 1,
    federationId,
    epoch,
    signer,
    issuedAt: life.clock.now(),
    ...fields,
  };
  const request = signStatement<'check-up-request'>(body as Body<'check-up-request'>, owner.key);
  const { health } = await node.get(CheckUpService).respond(request.text);
  const held = parseEnvelopeOf(health, 'health').body.backups.find(
    ({ manifestId }) => manifestId === owner.sealed.manifest.id,
  );
  return held?.held !== true ? 'missing' : held.paths.length === 0 ? 'damaged' : 'proven';
}

/** Makes an invented response a node's own. */
export function signedBy(node: FederationNode, { url, headers }: PeerRequest, response: PeerResponse): PeerResponse {
  const keystore = node.get(Keystore);
  const request = { path: new URL(url).pathname, peerHeader: headers?.[PEER_HEADER] ?? '' };
  const key = keystore.signingKey(keystore.newestEpoch);
  return { ...response, body: signResponse(request, { ...response, body: response.body as object }, key) };
}

/** Runs `work` while a node's requests to peers pass through `intercept`. */
export async function intercepting<T>(
  node: FederationNode,
  intercept: (request: PeerRequest, send: () => Promise<PeerResponse>) => Promise<PeerResponse>,
  work: () => Promise<T>,
): Promise<T> {
  const transport = node.get(PeerTransport);
  const send = transport.send.bind(transport);
  transport.send = (request) => intercept(request, () => send(request));
  try {
    return await work();
  } finally {
    transport.send = send;
  }
}
