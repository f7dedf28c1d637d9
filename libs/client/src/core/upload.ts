/** Uploads whose progress can be observed, which plain `fetch` does not offer. */

/** Sends `body` like `fetch`, and calls `onSent` with the total bytes that the operating system has accepted. */
type Upload = (url: string, init: UploadInit, body: Blob, onSent: (bytes: number) => void) => Promise<Response>;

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

const uploadByStream: Upload = (url, init, body, onSent) => {
  let sent = 0;
  const pull = async (controller: ReadableStreamDefaultController<Uint8Array>): Promise<void> => {
    onSent(sent);
    if (sent === body.size) {
      controller.close();
      return;
    }
    const chunk = new Uint8Array(await body.slice(sent, sent + CHUNK_BYTES).arrayBuffer());
    sent += chunk.length;
    controller.enqueue(chunk);
  };
  const headers = { ...init.headers, 'content-length': String(body.size) };
  const streamed = { ...init, headers, body: new ReadableStream({ pull }, { highWaterMark: 0 }), duplex: 'half' };
  return fetch(url, streamed);
};

const uploadByXhr: Upload = (url, { headers, signal }, body, onSent) =>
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
    request.send(body);
  });
