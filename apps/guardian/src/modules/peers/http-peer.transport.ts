import { setMaxListeners } from 'node:events';
import { Agent as HttpAgent, request as httpRequest, type IncomingMessage, type RequestOptions } from 'node:http';
import { Agent as HttpsAgent, request as httpsRequest } from 'node:https';
import { promisify } from 'node:util';
import { gunzip } from 'node:zlib';
import { Injectable } from '@nestjs/common';
import { NodeConfig } from '../../platform/config/node-config.js';
import { transferMs } from '../../platform/http/body-stream.js';
import { parseBoundedJson } from '../../platform/http/bounded-json.js';
import { GrowingBuffer } from '../../platform/http/growing-buffer.js';
import { TaskRegistry } from '../../platform/tasks/task-registry.js';
import { AddressForbiddenError, AllowedAddresses } from './allowed-addresses.js';
import { type PeerResponse, type PeerRequest, PeerTransport, PeerUnreachableError } from './transport.js';

/** The timeout is below the 30 s after which nodes close idle connections, so none is reused while it closes. */
const AGENT_OPTIONS = { keepAlive: true, keepAliveMsecs: 10_000, maxSockets: 8, maxFreeSockets: 4, timeout: 20_000 };
/** The peer counts those 30 s from its last write, which can be long before a slow response has arrived. */
const MAX_REUSED_AFTER_MS = 10_000;

/** Maximum JSON values in a response. In a page of claims, each can have parcels for fifty guardians. */
const MAX_VALUES = 60_000;

/** Node-to-node HTTP with keep-alive. Uses `node:http`, because a fetch library would cost an idle node 20 MB. */
@Injectable()
export class HttpPeerTransport extends PeerTransport {
  readonly #addresses: AllowedAddresses;
  readonly #http = new HttpAgent(AGENT_OPTIONS);
  readonly #https = new HttpsAgent({ ...AGENT_OPTIONS, minVersion: 'TLSv1.2' });

  constructor(config: NodeConfig, taskRegistry: TaskRegistry) {
    super();
    taskRegistry.onShutdown('close', () => this.close());
    this.#addresses = new AllowedAddresses({
      guardianNetworks: config.file.guardianNetworks,
      get publicUrl() {
        return config.configuredUrl;
      },
    });
  }

  override async send(request: PeerRequest): Promise<PeerResponse> {
    const started = performance.now();
    const limit = new ExchangeLimit(request);
    try {
      const { response, bytes: received } = await this.#exchange(request, limit);
      const isCompressed =
        request.headers?.['accept-encoding'] === 'gzip' && response.headers['content-encoding'] === 'gzip';
      const bytes = isCompressed
        ? await promisify(gunzip)(received, { maxOutputLength: request.maxResponseBytes })
        : received;
      const elapsedMs = Math.round(performance.now() - started);
      const isJson = /^application\/([a-z]+\+)?json\b/.test(response.headers['content-type'] ?? '');
      const body = isJson ? parseJson(bytes) : undefined;
      return { status: response.statusCode ?? 0, body, bytes, retryAfter: response.headers['retry-after'], elapsedMs };
    } catch (cause) {
      if (cause instanceof PeerUnreachableError) throw cause;
      const { host } = new URL(request.url);
      if (cause instanceof AddressForbiddenError)
        throw new PeerUnreachableError('ADDRESS_REFUSED', `${host} resolves to ${cause.message}`, { cause });
      const code = limit.isReached ? 'PEER_TIMEOUT' : 'CONNECTION_FAILED';
      const why = cause instanceof Error ? cause.message : 'unknown error';
      throw new PeerUnreachableError(code, `${host} does not respond: ${why}`, { cause });
    } finally {
      limit.clear();
    }
  }

  /** Closes the connections that are kept alive. */
  close(): void {
    this.#http.destroy();
    this.#https.destroy();
  }

  #exchange(request: PeerRequest, limit: ExchangeLimit): Promise<{ response: IncomingMessage; bytes: Buffer }> {
    const { method, url, headers = {}, body } = request;
    const isTls = url.startsWith('https:');
    const content =
      body === undefined ? {} : { 'content-type': body.type, 'content-length': String(body.bytes.length) };
    const target = new URL(url);
    this.#addresses.requireLiteral(target.hostname);
    request.signal?.throwIfAborted();
    const options: RequestOptions = {
      method,
      lookup: this.#addresses.lookup,
      agent: isTls ? this.#https : this.#http,
      headers: { accept: 'application/json', ...headers, ...content },
    };
    return new Promise((resolve, reject) => {
      const sent = (isTls ? httpsRequest : httpRequest)(target, options, (response) => {
        const begunAt = performance.now();
        response.on('data', ({ length }: Buffer) => {
          limit.noteReceived(length);
          if (performance.now() - begunAt > MAX_REUSED_AFTER_MS) sent.shouldKeepAlive = false;
        });
        readBody(response, request.maxResponseBytes).then((bytes) => resolve({ response, bytes }), reject);
      });
      sent.on('error', reject);
      // Rejected directly, because a request that still waits for a socket reports no error until it gets one.
      limit.onReached((error) => {
        reject(error);
        sent.destroy(error);
      });
      sent.end(body?.bytes);
    });
  }
}

/** The timeout and abort signal of one request. `AbortSignal.timeout` and `any` would cost more than its signature. */
class ExchangeLimit {
  readonly #signal: AbortSignal | undefined;
  readonly #onAbort = (): void => this.#reach('the request was aborted');
  #listener: (error: Error) => void = () => undefined;
  #isTimedOut = false;
  #deadline: number;
  #timer: NodeJS.Timeout;

  constructor(private readonly request: PeerRequest) {
    const { timeoutMs, signal, body } = request;
    this.#signal = signal;
    // Buffers on the way hide an upload's progress, so it gets its time in advance. The recipient detects a stall.
    this.#deadline = performance.now() + timeoutMs + transferMs(body?.bytes.length ?? 0);
    this.#timer = this.#startTimer();
    // One signal may cover a request to each of fifty peers, which Node.js would report as a leak.
    if (signal !== undefined) setMaxListeners(0, signal);
    signal?.addEventListener('abort', this.#onAbort);
  }

  get isReached(): boolean {
    return this.#isTimedOut || this.#signal?.aborted === true;
  }

  noteReceived(bytes: number): void {
    if (this.request.isDownload !== true) return;
    this.#deadline = Math.min(this.#deadline + transferMs(bytes), performance.now() + this.request.timeoutMs);
    clearTimeout(this.#timer);
    this.#timer = this.#startTimer();
  }

  onReached(listener: (error: Error) => void): void {
    this.#listener = listener;
  }

  clear(): void {
    clearTimeout(this.#timer);
    this.#signal?.removeEventListener('abort', this.#onAbort);
  }

  #startTimer(): NodeJS.Timeout {
    const timeOut = (): void => {
      this.#isTimedOut = true;
      this.#reach(`the response is ${this.request.timeoutMs} ms late`);
    };
    return setTimeout(timeOut, Math.max(0, this.#deadline - performance.now())).unref();
  }

  #reach(why: string): void {
    this.#listener(new Error(why));
  }
}

function readBody(response: IncomingMessage, maxBytes: number): Promise<Buffer> {
  const gathered = new GrowingBuffer(maxBytes);
  return new Promise((resolve, reject) => {
    response.on('data', (chunk: Buffer) => {
      if (gathered.bytes.length + chunk.length <= maxBytes) gathered.add(chunk);
      else {
        reject(new PeerUnreachableError('ANSWER_TOO_LARGE', `peer response must be at most ${maxBytes} bytes`));
        response.destroy();
      }
    });
    response.on('end', () => resolve(gathered.bytes));
    // Node.js also emits this when the connection closes before the body is complete.
    response.on('error', reject);
  });
}

function parseJson(bytes: Buffer): unknown {
  try {
    return parseBoundedJson(bytes, MAX_VALUES);
  } catch {
    return undefined;
  }
}
