import { Injectable } from '@nestjs/common';
import type { ShareFileRequest } from '@wardkeep/operator';
import type { Request } from 'express';
import { AuditRepository } from '../../platform/audit/audit.repository.js';
import { Database } from '../../platform/database/index.js';
import type { OperatorCaller } from '../../platform/http/index.js';
import { KeySource } from '../../platform/keystore/index.js';
import { defineProblems, ProblemError } from '../../platform/problem/index.js';
import { SerialQueue } from '../../platform/tasks/serial-queue.js';
import { PasskeyProofService } from '../auth/passkey-proof.service.js';

const reject = defineProblems({
  /** A share file contains the root key, so it needs the secrets that unseal the node, or a passkey. */
  KEY_PROOF_REQUIRED: 403,
});

type Proof = Pick<ShareFileRequest, 'present' | 'passkey'>;

/** Decides who may take the root key off the node in a share file. */
@Injectable()
export class KeyExportService {
  /** Checking a passphrase takes much memory. */
  readonly #queue = new SerialQueue();

  constructor(
    private readonly source: KeySource,
    private readonly passkeys: PasskeyProofService,
    private readonly database: Database,
    private readonly audit: AuditRepository,
  ) {}

  /**
   * Checks the proof and audits the outcome. Call it before sending anything: the root key is at the start of the file.
   *
   * @throws ProblemError `KEY_PROOF_REQUIRED`, or as `KeySource.open` and `PasskeyProofService.verify`.
   */
  async authorize(operator: OperatorCaller, body: ShareFileRequest, request: Request): Promise<void> {
    await this.requireProof(operator, body, request, 'node.share-file-refused');
    const subject = body.passphrase === null ? 'not encrypted' : '';
    await this.database.write((tx) => this.audit.record(tx, operator, 'node.share-file', subject));
  }

  /** As {@link authorize}, but audits only a refusal, as the action `refused`. */
  async requireProof(operator: OperatorCaller, proof: Proof, request: Request, refused: string): Promise<void> {
    try {
      await this.#verify(operator, proof, request);
    } catch (error) {
      if (error instanceof ProblemError)
        await this.database.write((tx) => this.audit.record(tx, operator, refused, error.code));
      throw error;
    }
  }

  async #verify({ name, via }: OperatorCaller, { present = [], passkey }: Proof, request: Request): Promise<void> {
    // A key file has no secret, and any admin could replace it with a passphrase of their own.
    if (via === 'console' || (await this.source.current()).kind === 'file') return;
    if (passkey !== undefined) {
      await this.passkeys.verify(passkey, { purpose: 'step-up', name, isBeyondPassword: true }, request);
    } else if (present.length > 0) {
      (await this.#queue.run(() => this.source.open(present))).wipe();
    } else {
      throw reject(
        'KEY_PROOF_REQUIRED',
        'send the passphrase or unseal keys of the node as present, or use the console',
      );
    }
  }
}
