import { isProtocolError, portalDigest, portalFiles } from '@wardkeep/protocol/internal';
import { z } from 'zod';
import { type PeerResponse, type PeerTransport, PeerUnreachableError } from '../../peers/transport.js';

const TIMEOUT_MS = 10_000;
/** Fits the first page, and a list of the largest number of files with the longest names. */
const MAX_BYTES = 512 * 1024;

const Build = z.object({ digest: z.string(), files: portalFiles });

/** The digest that a home states for its files, or why it does not serve the app. */
export type HomeProbe = { readonly digest: string } | { readonly problem: string };

/**
 * Fetches a home's first page and its `build.json`. The digest is checked only against the list beside it: a host can
 * answer each visitor differently, so downloading the files would prove no more.
 *
 * @param transport - It refuses the addresses that a guardian's URL may not have either, and follows no redirect.
 * @param url - Without a final slash.
 */
export async function probeHome(transport: PeerTransport, url: string, signal?: AbortSignal): Promise<HomeProbe> {
  const get = (path: string, accept: string): Promise<PeerResponse> =>
    transport.send({
      method: 'GET',
      url: `${url}/${path}`,
      headers: { accept, 'accept-encoding': 'gzip' },
      timeoutMs: TIMEOUT_MS,
      maxResponseBytes: MAX_BYTES,
      signal,
    });
  try {
    const page = await get('', 'text/html');
    if (page.status !== 200) return { problem: `its page responds with status ${page.status}` };
    const build = await get('build.json', 'application/json');
    if (build.status !== 200) return { problem: `its build.json responds with status ${build.status}` };
    const digest = findDigest(build.body);
    return digest === null ? { problem: 'its build.json does not describe a build of the app' } : { digest };
  } catch (error) {
    signal?.throwIfAborted();
    if (!(error instanceof PeerUnreachableError)) throw error;
    return { problem: error.message };
  }
}

function findDigest(body: unknown): string | null {
  const build = Build.safeParse(body).data;
  try {
    return build !== undefined && portalDigest(build.files) === build.digest ? build.digest : null;
  } catch (error) {
    if (!isProtocolError(error)) throw error;
    return null;
  }
}
