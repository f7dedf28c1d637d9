import { Injectable } from '@nestjs/common';
import { encodeBase64url } from '@wardkeep/crypto/internal';
import { signatureRequest, signResponse } from '@wardkeep/protocol/internal';
import type { Request } from 'express';
import { Keystore } from '../keystore/keystore.js';
import { parseInput } from './input.pipe.js';
import { contextOf, type RequestContext } from './request-context.js';
import { framedResponse } from './stream-response.js';

/** A signature does not cover a request's payload, so a proxy could cause these by altering it. Shedding must stay cheap. */
const UNSIGNED_CODES: ReadonlySet<string> = new Set([
  'BODY_TOO_LARGE',
  'BODY_TOO_SLOW',
  'EVIDENCE_DIGEST_MISMATCH',
  'OVERLOADED',
  'PAYLOAD_DIGEST_MISMATCH',
  'PAYLOAD_TOO_LARGE',
  'REQUEST_INVALID',
]);

/**
 * Moves a request for a signature from the body to the context.
 *
 * @throws ProblemError BODY_INVALID if it is malformed.
 */
export function takeSignatureRequest(request: Request, path: string): void {
  const body: unknown = request.body;
  if (typeof body !== 'object' || body === null || !('signResponse' in body)) return;
  const { key } = parseInput(signatureRequest, body, 'BODY_INVALID', '').signResponse;
  const { signResponse: _, ...rest } = body;
  request.body = rest;
  contextOf(request).signing = { request: { path, body }, key };
}

/** Signs and frames the responses of the public listener (docs/protocol/responses.md). */
@Injectable()
export class ResponseSigner {
  constructor(private readonly keystore: Keystore) {}

  signResult(context: RequestContext, status: number, body: unknown): unknown {
    if (context.listener !== 'public' || typeof body !== 'object' || body === null) return body;
    return framedResponse(this.#sign(context, status, body));
  }

  signProblem(context: RequestContext, body: { readonly status: number; readonly code: string }): object {
    const isFromPeer = context.caller !== undefined;
    return !isFromPeer && UNSIGNED_CODES.has(body.code) ? body : this.#sign(context, body.status, body);
  }

  /** Prefers the key that the caller knows, because either side may be an epoch or a generation behind. */
  #sign({ signing }: RequestContext, status: number, body: object): object {
    const { keystore } = this;
    if (signing === undefined || keystore.isSealed) return body;
    const asked = keystore.epochs
      .flatMap((epoch) => keystore.signingKeys(epoch))
      .find(({ publicKey }) => encodeBase64url(publicKey) === signing.key);
    return signResponse(signing.request, { status, body }, asked ?? keystore.signingKey(keystore.newestEpoch));
  }
}
