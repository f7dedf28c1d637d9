/** Repeats a download until the network is back. */

const FIRST_PAUSE_MS = 500;
const LONGEST_PAUSE_MS = 4000;

/** A phone with a weak signal counts as online, so this does not wait for the `online` event. */
export async function untilLoaded<T>(load: () => Promise<T>, onFailure?: () => void): Promise<T> {
  for (let pauseMs = FIRST_PAUSE_MS; ; pauseMs = Math.min(2 * pauseMs, LONGEST_PAUSE_MS)) {
    try {
      return await load();
    } catch {
      // Browsers give no reason for a failed script, and log the request themselves.
      onFailure?.();
    }
    await new Promise((resolve) => setTimeout(resolve, pauseMs));
  }
}
