/* `node bundle.cjs PROJECT MODULES PROFILE`: bundles a project's index.js for an Android release, with React Native's defaults. */
const { createRequire } = require('node:module');
const { join } = require('node:path');

const [project, modules, profile] = process.argv.slice(2);
const tool = createRequire(join(modules, 'index.js'));
const { getDefaultConfig, mergeConfig } = tool('@react-native/metro-config');

const config = mergeConfig(getDefaultConfig(project), {
  // The tools are installed outside the project.
  watchFolders: [project, modules],
  resolver: { nodeModulesPaths: [modules], useWatchman: false },
  // React Native's start-up code needs a phone.
  serializer: { getModulesRunBeforeMainModule: () => [] },
  reporter: { update: () => undefined },
  maxWorkers: 1,
});

// Like React Native's build, this leaves minification to the Hermes compiler.
void tool('metro').runBuild(config, {
  entry: 'index.js',
  out: join(project, 'bundle.js'),
  platform: 'android',
  dev: false,
  minify: false,
  unstable_transformProfile: profile,
});
