// Hands a request to a node's HTTP application without a socket. Routes, guards, parsers and rate limits all run.
import { IncomingMessage, type RequestListener, ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import { PassThrough } from 'node:stream';
import { decodeFrame, FRAME_TYPE } from '@wardkeep/protocol/internal';
import { encodeProblem, overloaded, tagRequest } from './product.js';

export interface Request {
  readonly method: string;
  readonly path: string;
  readonly headers?: Readonly<Record<string, string>> | undefined;
  readonly body?: { readonly type: string; readonly bytes: Uint8Array } | undefined;
}

export interface Response {
  readonly status: number;
  // eslint-disable-next-line @typescript-eslint/no-explicit-any -- a wrong guess fails the life
  readonly body: any;
  readonly bytes: Buffer;
  /** Of the status line and the headers; missing if no node has sent it. */
  readonly headerBytes?: number;
  readonly retryAfterMs: number | undefined;
}

/** Stands in for every connection. Nothing is written to it. */
const socket = Object.assign(new PassThrough(), { remoteAddress: '127.0.0.1' }) as unknown as Socket;

export function serve(handler: RequestListener, listener: 'public' | 'console', sent: Request): Promise<Response> {
  const { method, path, headers, body } = sent;
  const request = Object.assign(new IncomingMessage(socket), { method, url: path, complete: true });
  const content = body === undefined ? {} : { 'content-type': body.type, 'content-length': String(body.bytes.length) };
  const all = Object.entries({ host: 'localhost', ...headers, ...content });
  request.headers = Object.fromEntries(all.map(([name, value]) => [name.toLowerCase(), value]));
  if (body !== undefined) request.push(Buffer.from(body.bytes));
  request.push(null);
  tagRequest(request, { id: 'simulated', listener });

  return new Promise((resolve) => {
    const response = new ServerResponse(request);
    const chunks: Buffer[] = [];
    const write = (chunk?: unknown): boolean => {
      if (!response.headersSent) response.writeHead(response.statusCode);
      if (typeof chunk === 'string' || chunk instanceof Uint8Array) chunks.push(Buffer.from(chunk));
      return true;
    };
    const end = (chunk?: unknown): void => {
      write(chunk);
      Object.defineProperty(response, 'writableFinished', { value: true });
      response.emit('finish');
      response.emit('close');
      resolve(read(response, Buffer.concat(chunks)));
    };
    handler(request, Object.assign(response, { write, end }));
  });
}

/** The response of a node whose queue is full. */
export function shedResponse(): Response {
  const problem = overloaded();
  const bytes = Buffer.from(encodeProblem(problem, 'simulated'));
  const retryAfterMs = problem.extras.retryAfter * 1000;
  return { status: problem.status, body: JSON.parse(bytes.toString()), bytes, retryAfterMs };
}

function read(response: ServerResponse, bytes: Buffer): Response {
  const type = String(response.getHeader('content-type'));
  const body = type === FRAME_TYPE ? decodeFrame(bytes) : /json/.test(type) ? JSON.parse(bytes.toString()) : undefined;
  const retryAfter = response.getHeader('retry-after');
  const retryAfterMs = retryAfter === undefined ? undefined : Number(retryAfter) * 1000;
  // Only this field has the headers that Node.js adds itself.
  const headerBytes = (Reflect.get(response, '_header') as string).length;
  return { status: response.statusCode, body, bytes, headerBytes, retryAfterMs };
}
