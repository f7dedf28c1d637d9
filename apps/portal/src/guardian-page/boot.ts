/** The page's first script. It is small, so that on a slow line the advice for old browsers does not show while the rest loads. */
async function boot(root: HTMLElement): Promise<void> {
  const advice = [...root.children];
  const progress = document.createElement('progress');
  progress.className = 'ward-starting';
  progress.setAttribute('aria-label', document.title);
  root.replaceChildren(progress);
  let hasStarted = false;
  try {
    hasStarted = await (await import('./main.js')).start(root);
  } finally {
    if (!hasStarted) root.replaceChildren(...advice);
  }
}

const root = document.getElementById('root');
if (root !== null) void boot(root);

export {};
