/** Starts a built app. It is bundled apart from the app, so that it arrives long before React on a slow line. */
import { findSetting } from '../text/preferred-language.js';
import { canRunApps } from './can-run.js';
import { fetchUntilCancelled } from './cancellable-fetch.js';
import { type ChunkGraph, chunkLoader } from './chunk-loader.js';
import { loadWithNotice } from './with-notice.js';

export { ICON_PATHS, type IconName } from '../components/icon-paths.js';
export { type Language, LANGUAGE_KEY, LANGUAGES, preferredLanguage } from '../text/preferred-language.js';

declare const CHUNK_GRAPH: ChunkGraph;

const SLOW_PAGE_MS = 600;
const FAST_START_MS = 200;

/** On a fast line the app starts at once, and a first screen would only flash. */
function firstScreenDelayMs(): number {
  const [page] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  return page !== undefined && page.responseStart > SLOW_PAGE_MS ? 0 : FAST_START_MS;
}

const loadElement = (element: HTMLElement): Promise<unknown> =>
  new Promise((resolve, reject) => {
    element.addEventListener('load', resolve);
    element.addEventListener('error', () => {
      element.remove();
      reject(new TypeError('file could not be loaded'));
    });
    document.head.append(element);
  });

const runScript = (src: string) => loadElement(Object.assign(document.createElement('script'), { src }));

/** A deferred script runs once the page's stylesheet has either arrived or failed. */
async function ensureStyles(): Promise<void> {
  const link = document.querySelector('link[rel=stylesheet]');
  if (link === null || getComputedStyle(document.documentElement).getPropertyValue('--mantine-scale') !== '') return;
  await loadWithNotice(() => loadElement(link.cloneNode() as HTMLElement));
}

/** Fetches and runs the chunk of one of the app's groups in `vite.config.js`. */
export type LoadChunk = (group: string) => Promise<unknown>;

/**
 * Loads and runs the app. In a browser that cannot run it, the page keeps the advice that its HTML has.
 *
 * @param showFirstScreen - fills the root until the app renders
 * @param loadFirst - the app is fetched once this has resolved
 */
export async function bootPage(
  showFirstScreen: (root: HTMLElement) => void,
  loadFirst?: (load: LoadChunk) => Promise<void>,
): Promise<void> {
  const root = document.getElementById('root');
  if (root === null || !canRunApps()) return;
  const { src: base } = document.currentScript as HTMLScriptElement;
  const loader = chunkLoader(CHUNK_GRAPH, { base, runScript, prefetch: fetchUntilCancelled, repeat: loadWithNotice });
  Object.assign(window, { wardkeepChunk: loader.register });
  const advice = [...root.children];
  root.replaceChildren();
  applyColorScheme();
  await ensureStyles();
  // The app may have run and still wait for its texts.
  const timer = setTimeout(() => {
    if (!root.hasChildNodes()) showFirstScreen(root);
  }, firstScreenDelayMs());
  try {
    await loadFirst?.(loader.loadGroup);
    await loader.load(CHUNK_GRAPH.entry);
  } catch (error) {
    clearTimeout(timer);
    root.replaceChildren(...advice);
    throw error;
  }
}

/** Gives the first screen the colours that Mantine will choose. */
function applyColorScheme(): void {
  const chosen = findSetting('mantine-color-scheme-value');
  const isDark = chosen === 'dark' || (chosen !== 'light' && matchMedia('(prefers-color-scheme: dark)').matches);
  document.documentElement.dataset.mantineColorScheme = isDark ? 'dark' : 'light';
}
