import { createHash } from 'node:crypto';
import { Injectable } from '@nestjs/common';
import { FRAME_TYPE, SAFELISTED_TYPE } from '@wardkeep/protocol/internal';
import type { Request, Response } from 'express';
import { problem } from '../problem/index.js';
import { BodyBudgetService, type BodyPool } from './body-budget.service.js';
import { BodyStream } from './body-stream.js';
import { parseBoundedJson } from './bounded-json.js';

/** Default maximum size of a JSON body, in bytes. */
export const DEFAULT_BODY_LIMIT = 256 * 1024;
/** Maximum JSON values in a body without a signed digest. The protocol's longest lists have a thousand items. */
const MAX_UNSIGNED_VALUES = 10_000;
/** Maximum JSON values in a peer's body. In a batch of claims, each can have parcels for fifty guardians. */
const MAX_PEER_VALUES = 60_000;
const LINE_FEED = 0x0a;

type BodyRules = {
  /** Maximum bytes of JSON. */
  readonly limit: number;
  readonly pool: BodyPool;
  /** The sender, from `callerOf`. */
  readonly address: string;
  /** Signed SHA-256 of the whole body, base64url. If set, it is checked before anything is parsed. */
  readonly digest?: string | undefined;
  /** From `isCorsRequest`. */
  readonly isCors?: boolean;
};

/** The bytes that follow a request's JSON. They are received on demand, after cheaper checks. */
export type Payload = {
  /**
   * @returns The same bytes on every call.
   * @throws ProblemError `BODY_TOO_LARGE`, `BODY_TOO_SLOW`, `OVERLOADED`, `REQUEST_INVALID`.
   */
  read(): Promise<Uint8Array>;
};

/** Reads request bodies within the route's limits, after the access checks have passed. */
@Injectable()
export class BodyReaderService {
  constructor(private readonly budget: BodyBudgetService) {}

  /**
   * Reads and parses a JSON body.
   *
   * @throws ProblemError `CONTENT_TYPE_UNSUPPORTED`, `BODY_TOO_LARGE`, `BODY_TOO_SLOW`, `BODY_DIGEST_MISMATCH`,
   *   `JSON_MALFORMED`, `JSON_TOO_COMPLEX`, `OVERLOADED`, `REQUEST_INVALID`.
   */
  async read(request: Request, response: Response, rules: BodyRules): Promise<unknown> {
    requireType(request, 'application/json', rules);
    const bytes = await this.#open(request, response, rules, rules.limit).rest();
    requireDigest(bytes, rules.digest);
    return parseBoundedJson(bytes, valuesOf(rules));
  }

  /**
   * Reads the JSON of a frame: JSON, a line feed, then up to `payloadLimit` raw bytes. A signed frame is read
   * completely, to check its digest.
   *
   * @throws ProblemError as {@link read}.
   */
  async readFrame(
    request: Request,
    response: Response,
    rules: BodyRules,
    payloadLimit: number,
  ): Promise<{ value: unknown; payload: Payload }> {
    requireType(request, FRAME_TYPE, rules);
    const body = this.#open(request, response, rules, rules.limit + payloadLimit);
    if (rules.digest !== undefined) return splitWhole(await body.rest(), rules);
    const head = await body.until(LINE_FEED, rules.limit);
    const value = parseBoundedJson(head, valuesOf(rules));
    let received: Promise<Buffer> | undefined;
    return { value, payload: { read: () => (received ??= body.rest(payloadLimit)) } };
  }

  #open(request: Request, response: Response, { pool, address }: BodyRules, limit: number): BodyStream {
    return new BodyStream(request, limit, this.budget.open(pool, address, response));
  }
}

function splitWhole(bytes: Buffer, rules: BodyRules): { value: unknown; payload: Payload } {
  requireDigest(bytes, rules.digest);
  const at = bytes.indexOf(LINE_FEED);
  const head = at < 0 ? bytes : bytes.subarray(0, at);
  if (head.length > rules.limit) throw problem('BODY_TOO_LARGE', `json must be at most ${rules.limit} bytes`);
  const payload = bytes.subarray(head.length + 1);
  return { value: parseBoundedJson(head, valuesOf(rules)), payload: { read: () => Promise.resolve(payload) } };
}

function requireType(request: Request, type: string, { isCors = false }: BodyRules): void {
  const [given = '', ...parameters] = (request.headers['content-type'] ?? '').toLowerCase().split(/\s*;\s*/);
  const isPlain = parameters.every((parameter) => /^charset="?utf-8"?$/.test(parameter));
  // Only where a preflight would pass anyway. Elsewhere the type also stops forms on other sites.
  const isAccepted = given.trim() === type || (given.trim() === SAFELISTED_TYPE && isCors);
  if (!isAccepted || !isPlain) throw problem('CONTENT_TYPE_UNSUPPORTED', `content-type must be ${type}`);
  if (request.headers['content-encoding'] !== undefined) {
    throw problem('CONTENT_TYPE_UNSUPPORTED', 'content-encoding is not supported');
  }
}

function requireDigest(bytes: Uint8Array, expected: string | undefined): void {
  if (expected === undefined || createHash('sha256').update(bytes).digest('base64url') === expected) return;
  throw problem('BODY_DIGEST_MISMATCH', 'body does not match the signed digest');
}

const valuesOf = ({ digest }: BodyRules): number => (digest === undefined ? MAX_UNSIGNED_VALUES : MAX_PEER_VALUES);
