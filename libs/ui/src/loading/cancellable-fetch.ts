/** Lets the app free a slow line of large optional files. An event connects the two, because the boot script is bundled apart. */
const CANCEL = 'wardkeep-cancel-optional';

/** Reads a file to its end, so that the browser's cache has it. Rejects after {@link cancelOptionalLoads}. */
export async function fetchUntilCancelled(url: string): Promise<void> {
  const controller = new AbortController();
  const cancel = (): void => controller.abort();
  window.addEventListener(CANCEL, cancel);
  try {
    await (await fetch(url, { signal: controller.signal, priority: 'low' })).blob();
  } finally {
    window.removeEventListener(CANCEL, cancel);
  }
}

export const cancelOptionalLoads = (): void => void window.dispatchEvent(new Event(CANCEL));
