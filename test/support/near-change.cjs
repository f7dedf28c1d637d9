/** Jest's `--filter` for `test:watch`: the specs that `test:changed` would run now. Jest loads a filter only as CommonJS. */
module.exports = async (paths) => {
  const { ROOT } = await import('#scripts/processes.mjs');
  const { listChanged, selectSpecs } = await import('#scripts/test/changed.mjs');
  const { listSpecs } = await import('#scripts/test/projects.mjs');
  const near = new Set(selectSpecs(listChanged(), listSpecs()).map((path) => ROOT + path));
  return { filtered: paths.filter((path) => near.has(path)) };
};
