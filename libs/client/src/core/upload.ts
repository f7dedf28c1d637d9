/** Uploads whose progress can be observed, which plain `fetch` does not offer. */

/** Sends the `parts` of a frame like `fetch`, and calls `onSent` with the total bytes that the operating system has accepted. */
type Upload = (
  url: string,
  init: UploadInit,
  parts: readonly Uint8Array[],
  onSent: (bytes: number) => void,
) => Promise<Response>;

export interface UploadInit extends RequestInit {
  readonly headers: Readonly<Record<string, string>>;
  readonly signal: AbortSignal;
}

const CHUNK_BYTES = 32 * 1024;
/** Responses to uploads are receipts or errors. */
const MAX_RESPONSE_BYTES = 1024 * 1024;

/** @returns undefined in a runtime that cannot report the progress of an upload, such as a service worker */
export function findUpload(): Upload | undefined {
  if (typeof XMLHttpRequest !== 'undefined') return uploadByXhr;
  // Browsers stream request bodies only over HTTP/2, if at all. Server runtimes have no `location`.
  return 'location' in globalThis ? undefined : uploadByStream;
}

/** Each chunk is a copy, because the payload may be freed while an aborted request still has one in the socket's queue. */
function* chunksOf(parts: readonly Uint8Array[]): Generator<Uint8Array, undefined> {
  for (const part of parts)
    for (let at = 0; at < part.length; at += CHUNK_BYTES) yield new Uint8Array(part.subarray(at, at + CHUNK_BYTES));
}

const uploadByStream: Upload = (url, init, parts, onSent) => {
  const chunks = chunksOf(parts);
  let sent = 0;
  const pull = (controller: ReadableStreamDefaultController<Uint8Array>): void => {
    onSent(sent);
    const { done, value } = chunks.next();
    sent += value?.length ?? 0;
    if (done === true) controller.close();
    else controller.enqueue(value);
  };
  const length = parts.reduce((sum, part) => sum + part.length, 0);
  const headers = { ...init.headers, 'content-length': String(length) };
  const streamed = { ...init, headers, body: new ReadableStream({ pull }, { highWaterMark: 0 }), duplex: 'half' };
  return fetch(url, streamed);
};

/** A Blob is a copy that lives until it is collected, so all guardians' requests share one for the payload. */
const blobs = new WeakMap<Uint8Array, Blob>();

function blobOf(part: Uint8Array): Blob {
  const blob = blobs.get(part) ?? new Blob([part as BlobPart]);
  blobs.set(part, blob);
  return blob;
}

const uploadByXhr: Upload = (url, { headers, signal }, parts, onSent) =>
  new Promise((resolve, reject) => {
    signal.throwIfAborted();
    const request = new XMLHttpRequest();
    request.open('POST', url);
    request.responseType = 'arraybuffer';
    for (const [name, value] of Object.entries(headers)) request.setRequestHeader(name, value);
    signal.addEventListener('abort', () => request.abort(), { once: true });
    request.upload.addEventListener('progress', ({ loaded }) => onSent(loaded));
    request.addEventListener('progress', ({ loaded }) => {
      if (loaded > MAX_RESPONSE_BYTES) request.abort();
    });
    request.addEventListener('loadend', () => {
      const { status, responseURL } = request;
      const content: unknown = request.response;
      // XMLHttpRequest always follows redirects, so their responses are discarded here.
      if (status < 200 || status > 599 || responseURL !== new URL(url).href || !(content instanceof ArrayBuffer)) {
        reject(new TypeError('upload failed, or was aborted or redirected'));
        return;
      }
      const retryAfter = /^retry-after: (\d+)\r?$/im.exec(request.getAllResponseHeaders())?.[1];
      const init = { status, headers: retryAfter === undefined ? {} : { 'retry-after': retryAfter } };
      resolve(new Response(content.byteLength === 0 ? null : content, init));
    });
    request.send(new Blob(parts.map(blobOf)));
  });
