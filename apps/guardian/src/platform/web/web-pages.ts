import { promisify } from 'node:util';
import { brotliCompress, constants, gzip } from 'node:zlib';
import { encodeBase64url, type Rng } from '@wardkeep/crypto/internal';
import { ANY_GUARDIAN, pagePolicy, type PortalFile } from '@wardkeep/protocol/internal';
import type { Request, RequestHandler, Response } from 'express';
import { contextOf, type ListenerName } from '../http/request-context.js';
import type { RequestRateService } from '../http/request-rate.service.js';
import type { AppFolder } from './app-folder.js';

const NONCE_MARK = /__NONCE__/g;
/** Vite puts a hash of the content into these names. */
const HASHED = /^assets\/.*-[A-Za-z0-9_-]{8,}\.[a-z0-9]+$/;
/** A worker runs under the Content Security Policy that came with its script, so browsers must revalidate it. */
const WORKER = /worker/i;
const SMALLEST_COMPRESSED = 1024;
/** Brotli's higher qualities would keep a file's first visitor waiting for seconds. */
const ENCODERS = {
  br: (content: Buffer) => promisify(brotliCompress)(content, { params: { [constants.BROTLI_PARAM_QUALITY]: 9 } }),
  gzip: (content: Buffer) => promisify(gzip)(content),
};

const TYPES: Readonly<Record<string, string>> = {
  css: 'text/css; charset=utf-8',
  html: 'text/html; charset=utf-8',
  ico: 'image/x-icon',
  js: 'text/javascript; charset=utf-8',
  json: 'application/json',
  map: 'application/json',
  pdf: 'application/pdf',
  png: 'image/png',
  svg: 'image/svg+xml',
  txt: 'text/plain; charset=utf-8',
  wasm: 'application/wasm',
  webmanifest: 'application/manifest+json',
  webp: 'image/webp',
  woff2: 'font/woff2',
};
const COMPRESSIBLE = /^(text|image\/svg|application\/(json|manifest|wasm))/;

/** Serves the guardian's page on the public listener and the admin app on the admin listener. */
export class WebPages {
  readonly #compressed = new Map<string, Promise<Buffer>>();
  #rates: RequestRateService | undefined;

  constructor(
    private readonly folders: Partial<Readonly<Record<ListenerName, AppFolder>>>,
    private readonly rng: Rng,
  ) {}

  /** Starts serving, once the application is initialised. */
  attach(rates: RequestRateService): void {
    this.#rates = rates;
  }

  /** The middleware. Requests for anything but an app's file pass on to the routes. */
  get handler(): RequestHandler {
    return (request, response, next) => {
      this.#serve(request, response).then((isServed) => {
        if (!isServed) next();
      }, next);
    };
  }

  async #serve(request: Request, response: Response): Promise<boolean> {
    const { listener } = contextOf(request);
    const folder = this.folders[listener];
    const rates = this.#rates;
    if (folder === undefined || rates === undefined) return false;
    if (request.method !== 'GET' && request.method !== 'HEAD') return false;
    const file = (await folder.files())?.get(request.path === '/' ? 'index.html' : request.path.slice(1));
    if (file === undefined) return false;
    rates.take('page', request);
    const nonce = encodeBase64url(this.rng.bytes(16));
    // Keys stored under this address may need guardians whom this node does not know, above all once it has left.
    const origins = listener === 'public' ? ANY_GUARDIAN : [];
    response.set({
      'Content-Security-Policy': pagePolicy({ nonce, origins }),
      'Content-Type': TYPES[file.path.slice(file.path.lastIndexOf('.') + 1)] ?? 'application/octet-stream',
      'Cross-Origin-Resource-Policy': 'same-origin',
      'Permissions-Policy': 'camera=(self), microphone=(), geolocation=(), payment=(), usb=()',
    });
    if (file.path.endsWith('.html')) await this.#sendPage(folder, file, nonce, response);
    else await this.#sendFile(folder, file, request, response);
    return true;
  }

  async #sendPage(folder: AppFolder, file: PortalFile, nonce: string, response: Response): Promise<void> {
    const page = (await folder.read(file)).toString('utf8').replace(NONCE_MARK, nonce);
    response.set('Cache-Control', 'no-store').send(page);
  }

  async #sendFile(folder: AppFolder, file: PortalFile, request: Request, response: Response): Promise<void> {
    const isFixed = HASHED.test(file.path) && !WORKER.test(file.path);
    const tag = `"${file.sha256}"`;
    response.set({ 'Cache-Control': isFixed ? 'public, max-age=31536000, immutable' : 'no-cache', ETag: tag });
    if (request.headers['if-none-match'] === tag) {
      response.status(304).end();
      return;
    }
    const content = await folder.read(file);
    const isText = COMPRESSIBLE.test(response.get('Content-Type') ?? '') && content.length >= SMALLEST_COMPRESSED;
    if (isText) response.set('Vary', 'Accept-Encoding');
    const encoding = (['br', 'gzip'] as const).find((name) => request.acceptsEncodings(name) !== false);
    if (!isText || encoding === undefined) {
      response.send(content);
      return;
    }
    response.set('Content-Encoding', encoding).send(await this.#compress(file, content, encoding));
  }

  /** Compresses each file once, however many visitors ask for it meanwhile. */
  #compress({ sha256 }: PortalFile, content: Buffer, encoding: keyof typeof ENCODERS): Promise<Buffer> {
    const key = `${encoding} ${sha256}`;
    const compressed = this.#compressed.get(key) ?? ENCODERS[encoding](content);
    this.#compressed.set(key, compressed);
    compressed.catch(() => this.#compressed.delete(key));
    return compressed;
  }
}
