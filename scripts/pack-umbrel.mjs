// Writes an Umbrel community app store with one app, from the templates in deploy/umbrel.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { ROOT } from './processes.mjs';

const USAGE = `usage: npm run pack:umbrel -- FOLDER REPOSITORY IMAGE TAILSCALE_IMAGE
  REPOSITORY       the https address of the git repository that will hold FOLDER
  IMAGE            your published build of deploy/Dockerfile, as NAME:TAG@sha256:DIGEST
  TAILSCALE_IMAGE  tailscale/tailscale:TAG@sha256:DIGEST`;
const PINNED_IMAGE = /^[\w./:-]+:[\w.-]+@sha256:[\da-f]{64}$/;
/** Umbrel requires an app's id to begin with its store's. */
const APP = 'wardkeep-guardian';

const args = process.argv.slice(2);
const [folder, repository, image, tailscaleImage] = args;

function findMistake() {
  if (args.length !== 4) return 'four arguments are required';
  if (!repository.startsWith('https://') || !URL.canParse(repository)) return 'REPOSITORY is not an https address';
  const unpinned = [image, tailscaleImage].find((name) => !PINNED_IMAGE.test(name));
  return unpinned === undefined ? null : `"${unpinned}" needs a tag and a digest`;
}

const mistake = findMistake();
if (mistake !== null) {
  console.error(`${mistake}\n${USAGE}`);
  process.exit(2);
}

const read = (path) => readFileSync(join(ROOT, path), 'utf8');
/** Tailscale fills in its variable itself, so it is escaped for Compose. */
const serveConfig = (name) => read(`deploy/tailscale/${name}.json`).replaceAll('$', () => '$$');

const values = {
  VERSION: JSON.parse(read('package.json')).version,
  REPOSITORY: repository,
  IMAGE: image,
  TAILSCALE_IMAGE: tailscaleImage,
  SERVE_PUBLIC: serveConfig('public'),
  SERVE_ADMIN: serveConfig('admin'),
};
/** Drops the template's first line, which is about the placeholders. */
const render = (name) =>
  read(`deploy/umbrel/${name}`)
    .replace(/^.*\n/, '')
    .replaceAll(/'@(\w+)@'/g, (_, key) => JSON.stringify(values[key]));

const store = resolve(process.env['INIT_CWD'] ?? '', folder);

function write(path, text) {
  mkdirSync(dirname(join(store, path)), { recursive: true });
  writeFileSync(join(store, path), text);
}

const compose = render('docker-compose.yml');
const icon = `data:image/svg+xml;base64,${Buffer.from(read('apps/admin/src/icon.svg')).toString('base64')}`;
write('umbrel-app-store.yml', 'id: wardkeep\nname: Wardkeep\n');
write(`${APP}/umbrel-app.yml`, `${render('umbrel-app.yml')}icon: ${icon}\n`);
write(`${APP}/docker-compose.yml`, compose);
// Docker would create a missing folder for root, and the node could not write to it.
for (const [, mounted] of compose.matchAll(/\$\{APP_DATA_DIR\}\/([^:]+):/g)) write(`${APP}/${mounted}/.gitkeep`, '');
console.log(store);
