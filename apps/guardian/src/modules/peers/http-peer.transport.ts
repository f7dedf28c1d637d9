import { Agent as HttpAgent, request as httpRequest, type IncomingMessage, type RequestOptions } from 'node:http';
import { Agent as HttpsAgent, request as httpsRequest } from 'node:https';
import { performance } from 'node:perf_hooks';
import { Injectable, type OnApplicationShutdown } from '@nestjs/common';
import { NodeConfig } from '../../platform/config/node-config.js';
import { parseBoundedJson } from '../../platform/http/bounded-json.js';
import { GrowingBuffer } from '../../platform/http/growing-buffer.js';
import { AddressForbiddenError, AllowedAddresses } from './allowed-addresses.js';
import { type PeerResponse, type PeerRequest, PeerTransport, PeerUnreachableError } from './transport.js';

/** The timeout is below the 30 s after which nodes close idle connections, so none is reused while it closes. */
const AGENT_OPTIONS = { keepAlive: true, keepAliveMsecs: 10_000, maxSockets: 8, maxFreeSockets: 2, timeout: 20_000 };

/** Maximum JSON values in a response. In a page of claims, each can have parcels for fifty guardians. */
const MAX_VALUES = 60_000;

/** Node-to-node HTTP with keep-alive. Uses `node:http`, because a fetch library would cost an idle node 20 MB. */
@Injectable()
export class HttpPeerTransport extends PeerTransport implements OnApplicationShutdown {
  readonly #addresses: AllowedAddresses;
  readonly #http = new HttpAgent(AGENT_OPTIONS);
  readonly #https = new HttpsAgent({ ...AGENT_OPTIONS, minVersion: 'TLSv1.2' });

  constructor(config: NodeConfig) {
    super();
    this.#addresses = new AllowedAddresses(config.file);
  }

  override async send(request: PeerRequest): Promise<PeerResponse> {
    const started = performance.now();
    const signals = [AbortSignal.timeout(request.timeoutMs), ...(request.signal === undefined ? [] : [request.signal])];
    const signal = AbortSignal.any(signals);
    try {
      const response = await this.#start(request, signal);
      const bytes = await readBody(response, request.maxResponseBytes);
      const elapsedMs = Math.round(performance.now() - started);
      const isJson = /^application\/([a-z]+\+)?json\b/.test(response.headers['content-type'] ?? '');
      const body = isJson ? parseJson(bytes) : undefined;
      return { status: response.statusCode ?? 0, body, bytes, retryAfter: response.headers['retry-after'], elapsedMs };
    } catch (cause) {
      if (cause instanceof PeerUnreachableError) throw cause;
      const { host } = new URL(request.url);
      if (cause instanceof AddressForbiddenError)
        throw new PeerUnreachableError('ADDRESS_REFUSED', `${host} resolves to ${cause.message}`, { cause });
      const code = signal.aborted ? 'PEER_TIMEOUT' : 'CONNECTION_FAILED';
      const why = cause instanceof Error ? cause.message : 'unknown error';
      throw new PeerUnreachableError(code, `${host} does not respond: ${why}`, { cause });
    }
  }

  onApplicationShutdown(): void {
    this.#http.destroy();
    this.#https.destroy();
  }

  #start(request: PeerRequest, signal: AbortSignal): Promise<IncomingMessage> {
    const { method, url, headers = {}, body } = request;
    const isTls = url.startsWith('https:');
    const content =
      body === undefined ? {} : { 'content-type': body.type, 'content-length': String(body.bytes.length) };
    this.#addresses.requireLiteral(new URL(url).hostname);
    const options: RequestOptions = {
      method,
      signal,
      lookup: this.#addresses.lookup,
      agent: isTls ? this.#https : this.#http,
      headers: { accept: 'application/json', ...headers, ...content },
    };
    return new Promise((resolve, reject) => {
      const sent = (isTls ? httpsRequest : httpRequest)(url, options, resolve);
      sent.on('error', reject);
      sent.end(body?.bytes);
    });
  }
}

async function readBody(response: IncomingMessage, maxBytes: number): Promise<Buffer> {
  const gathered = new GrowingBuffer(maxBytes);
  for await (const chunk of response as AsyncIterable<Buffer>) {
    if (gathered.bytes.length + chunk.length > maxBytes) {
      response.destroy();
      throw new PeerUnreachableError('ANSWER_TOO_LARGE', `peer response must be at most ${maxBytes} bytes`);
    }
    gathered.add(chunk);
  }
  return gathered.bytes;
}

function parseJson(bytes: Buffer): unknown {
  try {
    return parseBoundedJson(bytes, MAX_VALUES);
  } catch {
    return undefined;
  }
}
