/** Tells a newly stored build whether a tab is running the app. A build that cannot start never says so, and is replaced at once. */
const LOCK = 'wardkeep-build-in-use';

/** Keeps newer builds waiting. @returns a function that ends this */
export function holdBuild(): () => void {
  let release = (): void => undefined;
  const released = new Promise<void>((resolve) => (release = resolve));
  // Browsers that deny locks, as they do with all storage, store no build either.
  if ('locks' in navigator) navigator.locks.request(LOCK, { mode: 'shared' }, () => released).catch(console.warn);
  return release;
}

export async function isBuildInUse(): Promise<boolean> {
  const { held = [] } = await navigator.locks.query();
  return held.some(({ name }) => name === LOCK);
}
