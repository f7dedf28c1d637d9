import { performance } from 'node:perf_hooks';
import * as crypto from '@wardkeep/crypto/internal';
import * as protocol from '@wardkeep/protocol/internal';
import { signerOf } from '../solo/synthetic-backup.js';
import { NODE_INDEX } from '../solo/solo-federation.js';
import type { Driver, Statement } from '../throughput/floor/driver.js';
import { insert } from '../throughput/floor/writes.js';
import type { Deployment } from './deployment.js';
import type { Recovery } from './workloads.js';

const { decodeBase64url, encodeBase64url, systemRng, utf8 } = crypto;
/** Beyond the statements that the copied database already holds. */
const FIRST_LOG_INDEX = 1000;
const CONTEXT = utf8('parts');

/**
 * A guardian's part of a recovery as a bare loop: the same signatures, OPRF and HPKE through the same libraries, and the
 * same rows in three durable transactions. It has no HTTP, reads nothing, applies no rule and asks no peer.
 */
export class RecoveryFloor {
  readonly #signingKey = crypto.generateSigningKeyPair(systemRng);
  readonly #storageKey = systemRng.bytes(32);
  readonly #log = crypto.MerkleFrontier.empty();

  constructor(
    private readonly deployment: Deployment,
    private readonly driver: Driver,
  ) {}

  /** Returns recoveries a second. */
  async measure(recoveries: readonly Recovery[]): Promise<number> {
    const stored = recoveries.map(({ claimant }) => {
      const parts = claimant.owner.backup.parcels.get(NODE_INDEX)!.paths.get('recovery')!;
      return crypto.sealAead(this.#storageKey, protocol.encodeHeldParts(parts), CONTEXT, systemRng);
    });
    await this.driver.transact(recoveries.map(claimRow));
    const start = performance.now();
    for (const [at, recovery] of recoveries.entries()) {
      await this.#ticket(recovery);
      await this.#evaluate(recovery, stored[at]!);
      await this.#release(recovery, stored[at]!);
    }
    return (recoveries.length * 1000) / (performance.now() - start);
  }

  async #ticket({ bodies }: Recovery): Promise<void> {
    const attempt = protocol.attemptFieldsOf(this.#verify(bodies.ticket.request, 'attempt-request').body);
    const ticket = this.#sign('ticket', attempt);
    const { manifestId, path, claimId, configId, alphaDigest } = attempt;
    const counter = { manifest_id: manifestId, path, last: 1, guess_limit: 10, alpha_digest: alphaDigest };
    await this.driver.transact([
      insert('attempts', { ...counter, config_id: configId, claim_id: claimId, ticket_id: ticket.id }),
      this.#statementRow(ticket, attempt),
    ]);
  }

  async #evaluate({ bodies, claimant }: Recovery, stored: Uint8Array): Promise<void> {
    const attempt = protocol.attemptFieldsOf(this.#verify(bodies.evaluate.request, 'attempt-request').body);
    const tickets = bodies.evaluate.tickets.map((text) => this.#verify(text, 'ticket'));
    const toPoint = (text: string) => crypto.parsePoint(decodeBase64url(text));
    const commitments = claimant.owner.backup.epochPart.body.paths.recovery!.oprfCommitments.map(toPoint);
    const publicPart = crypto.commitmentAt(commitments, NODE_INDEX);
    const { beta, proof } = crypto.evaluate(
      this.#open(stored).oprfPart,
      publicPart,
      toPoint(bodies.evaluate.alpha),
      systemRng,
    );
    const evaluation = this.#sign('evaluation', {
      ...attempt,
      beta: encodeBase64url(beta),
      proof: encodeBase64url(proof),
    });
    await this.driver.transact([...tickets, evaluation].map((each) => this.#statementRow(each, attempt)));
  }

  async #release({ bodies, claimant }: Recovery, stored: Uint8Array): Promise<void> {
    const { federationId, epoch, size } = this.deployment.config;
    const request = this.#verify(bodies.release.request, 'release-request');
    const claimKey = claimant.owner.backup.manifest.body.header.paths.recovery!.claimKey;
    protocol.verifyParsed(request, { federationId, signerKey: request.body.signer.key, cosignerKeys: [claimKey] });
    const { claimId, manifestId, path } = request.body;
    const keys = {
      guardianKey: encodeBase64url(this.#signingKey.publicKey),
      recipient: bodies.release.kem.key,
    };
    const sealed = await protocol.sealReleasedParts(
      { federationId, epoch, ...keys, requestId: request.id },
      this.#open(stored),
    );
    const certificate = Array.from({ length: size.approvalThreshold }, () => claimId);
    const fields = { claimId, manifestId, path, requestId: request.id, certificate };
    const release = this.#sign('release', { ...fields, sealedDigest: protocol.sealedDigest(sealed) });
    const version = { manifest_id: manifestId, path };
    await this.driver.transact([
      ...[request, release].map((each) => this.#statementRow(each, request.body)),
      insert('releases', { ...version, claim_id: claimId, release_id: release.id, released_at: Date.now() }),
      insert('attempt_successes', { ...version, attempt: 1 }),
      ["UPDATE claims SET status = 'released', closed_at = ? WHERE claim_id = ?", [Date.now(), claimId]],
      ...this.#checkpointRows(),
    ]);
  }

  #verify<T extends protocol.StatementType>(text: string, type: T): protocol.ParsedStatement<T> {
    const parsed = protocol.parseEnvelopeOf(text, type);
    const { federationId } = this.deployment.config;
    if (type !== 'release-request') protocol.verifyParsed(parsed, { federationId, signerKey: parsed.body.signer.key });
    return parsed;
  }

  #sign(type: protocol.StatementType, fields: object): protocol.ParsedStatement {
    return signerOf(this.deployment.config, this.#signingKey, 'guardian', NODE_INDEX)(type, fields);
  }

  #open(stored: Uint8Array): protocol.HeldParts {
    return protocol.readHeldParts('', 'recovery', () => crypto.openAead(this.#storageKey, stored, CONTEXT));
  }

  #statementRow(
    { id, text, body }: protocol.ParsedStatement,
    about: { claimId: string; manifestId: string },
  ): Statement {
    const place = { log_index: FIRST_LOG_INDEX + this.#log.size, conflict_key: protocol.conflictKey(body) };
    this.#log.append(utf8(text));
    const subject = { signer_key: body.signer.key, claim_id: about.claimId, manifest_id: about.manifestId };
    const arrival = { shared: 1, origin: 'client', received_at: Date.now() };
    return insert('statements', { id, type: body.type, text, ...subject, ...place, ...arrival });
  }

  #checkpointRows(): Statement[] {
    const [size, root] = [FIRST_LOG_INDEX + this.#log.size, this.#log.root()];
    const text = `wardkeep/1/log\n${String(size)}\n${encodeBase64url(root)}\n`;
    const note = text + encodeBase64url(this.#signingKey.sign(utf8(text)));
    return [
      ['UPDATE log_state SET size = ?, frontier = ? WHERE id = 1', [size, encodeBase64url(this.#log.encode())]],
      insert('checkpoints', { size, root_hash: root, note, created_at: Date.now() }),
    ];
  }
}

function claimRow({ claimant }: Recovery): Statement {
  const { id, body } = claimant.claim.claim;
  const keys = { session_key: body.signer.key, sealing_key: body.sealingKey, identity_digest: body.identityDigest };
  const state = { status: 'approved', origin: 'client', identity_status: 'matches' };
  const times = { opened_at: body.issuedAt, expires_at: body.issuedAt };
  return insert('claims', { claim_id: id, kind: body.kind, path: body.path, ...keys, ...state, ...times });
}
