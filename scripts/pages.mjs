import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { moduleListOf } from './bundled-packages.mjs';
import { ROOT, run } from './processes.mjs';
import { fingerprintContent, listFiles, readStamp, STAMPS, writeStamp } from './stamp.mjs';
import { step, TO_STDERR } from './step.mjs';

/** Packages that run in browsers: what they share, and the apps. */
const SHARED = 'libs/ui';
const APPS = ['apps/admin', 'apps/portal'];
/** The page of an app that works from a disk; not every app has one. */
const SINGLE = 'emergency';
/** The page that nodes serve in place of the portal. Its modules are listed apart, so that a test can check them. */
const GUARDIAN_PAGE = 'guardian-page';

const isHere = (folder) => existsSync(join(ROOT, folder, 'tsconfig.json'));

/** What a page is made from: its own sources and those of every package that can be in it. */
function inputs(app) {
  const own = listFiles(ROOT, [
    `${app}/src`,
    `${SHARED}/src`,
    'libs/crypto/src',
    'libs/protocol/src',
    'libs/operator/src',
    'libs/client/src',
  ]);
  const files = own.filter((file) => !/\.(spec|fixture)\.tsx?$/.test(file));
  const settings = [
    `${app}/index.html`,
    `${app}/package.json`,
    `${app}/vite.config.js`,
    `${app}/vite-site.js`,
    `${app}/${SINGLE}/vite.config.js`,
    `${app}/${SINGLE}/index.html`,
    ...['vite.config.js', 'index.html', 'public'].map((name) => `${app}/${GUARDIAN_PAGE}/${name}`),
    `${SHARED}/vite.js`,
    `${SHARED}/vite-chunks.js`,
    '.browserslistrc',
    'scripts/list-build.mjs',
  ];
  return [...files, ...listFiles(ROOT, [...settings, `${app}/public`, 'package-lock.json'])];
}

/** Builds the web apps whose sources have changed since; the same sources give the same bytes. */
export async function ensurePages() {
  const args = [join(ROOT, 'node_modules/vite/bin/vite.js'), 'build', '--logLevel', 'warn'];
  // Whatever the environment says: another value would give other bytes.
  const env = { ...process.env, NODE_ENV: 'production' };
  for (const app of APPS.filter(isHere)) {
    const stamp = join(STAMPS, `page-${app.replace('/', '-')}`);
    const wanted = fingerprintContent(ROOT, inputs(app));
    const folders = [app, `${app}/${SINGLE}`, `${app}/${GUARDIAN_PAGE}`].filter((folder) =>
      existsSync(join(ROOT, folder, 'vite.config.js')),
    );
    if (readStamp(stamp) === wanted && folders.every((folder) => existsSync(join(ROOT, folder, 'dist/index.html'))))
      continue;
    // An interrupted build must not pass for the earlier one.
    writeStamp(stamp, '');
    writeStamp(moduleListOf(app), '');
    for (const folder of folders) {
      const list = moduleListOf(folder.endsWith(GUARDIAN_PAGE) ? folder : app);
      if (folder.endsWith(GUARDIAN_PAGE)) writeStamp(list, '');
      const options = { cwd: join(ROOT, folder), stdio: TO_STDERR, env: { ...env, BUNDLED_MODULES_FILE: list } };
      await step(`building ${folder}`, () => run(process.execPath, args, options));
    }
    writeStamp(stamp, wanted);
  }
}
