/** Jest's `--filter` for `test:watch`: the specs that `test:changed` would run now. Jest loads a filter only as CommonJS. */
module.exports = async (paths) => {
  const { ROOT } = await import('../processes.mjs');
  const { listChanged, selectSpecs } = await import('./changed.mjs');
  const { listSpecs } = await import('./projects.mjs');
  const near = new Set(selectSpecs(listChanged(), listSpecs()).map((path) => ROOT + path));
  return { filtered: paths.filter((path) => near.has(path)) };
};
