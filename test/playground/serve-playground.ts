/** Serves the playground's page, its buttons, and one origin for each device. */
import { build } from 'esbuild';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { ROOT } from '#scripts/processes.mjs';
import { deviceProxy } from './device-proxy.js';
import { listenOnLoopback, reply } from './loopback-server.js';
import { DECEASED, HEIR, OWNER } from './sample-people.js';
import { shortcuts } from './shortcuts.js';
import type { Stage } from './stage.js';
import { type Device, DEVICES, type PlaygroundView } from './views.js';

const PAGES = join(ROOT, 'test/playground/page');
const POLICY = "default-src 'self'; img-src data:; frame-src http://127.0.0.1:*; frame-ancestors 'none'";
/** The script that runs in each device's app. */
const SCRIPTS = { owner: 'owner', phone: 'device', heir: 'device', guardian: 'device', letter: 'paper' };

async function bundle(name: string): Promise<string> {
  const { outputFiles } = await build({ entryPoints: [join(PAGES, `${name}.ts`)], bundle: true, write: false });
  return outputFiles.map(({ text }) => text).join('');
}

/** The origins of the servers that have the web apps' files. */
export type PageServers = Readonly<Record<'admin' | 'portal', string>>;

async function viewOf(stage: Stage, origins: ReadonlyMap<Device, string>): Promise<PlaygroundView> {
  const { setups, fingerprint } = stage.story;
  const people = [OWNER, HEIR, DECEASED].map(({ identity }) => identity);
  return {
    skippedMs: stage.clock.skippedMs,
    guardians: stage.federation.nodes.map(({ plan, isUp }) => ({ name: plan.name, isUp })),
    fingerprint,
    documents: people.map(({ givenNames, surname, dateOfBirth }) => `${givenNames} ${surname}, born ${dateOfBirth}`),
    stepsDone: await stage.stepsDone(),
    devices: [...origins].flatMap(([name, origin]) => {
      const setup = setups[name];
      if (setup === undefined) return [];
      const mail = stage.mail.filter(({ to }) => setup.addresses?.includes(to));
      return { name, origin, id: setup.id, answers: setup.answers, mail };
    }),
  };
}

/**
 * @param servers - by default, the built apps come from the home and the first node
 * @returns the link to the page
 */
export async function servePlayground(stage: Stage, servers?: PageServers): Promise<string> {
  const files = new Map<string, readonly [type: string, body: string]>([
    ['/', ['text/html', await readFile(join(PAGES, 'index.html'), 'utf8')]],
    ['/page.css', ['text/css', await readFile(join(PAGES, 'page.css'), 'utf8')]],
    ['/page.js', ['text/javascript', await bundle('page')]],
  ]);
  const actions = new Map(Object.entries(shortcuts(stage)));
  const origins = new Map<Device, string>();
  // One at a time, or two tabs could start a node twice, or ask a node that is being replaced.
  let previous: Promise<unknown> = Promise.resolve();
  const inTurn = <T>(work: () => Promise<T>): Promise<T> => (previous = previous.then(work, work));
  const playground = await listenOnLoopback(async ({ url = '/', method }, response) => {
    response.setHeader('content-security-policy', POLICY);
    const [file, action] = [files.get(url), actions.get(url.slice(1))];
    if (file !== undefined) return reply(response, ...file);
    if (url === '/view')
      return reply(response, 'application/json', JSON.stringify(await inTurn(() => viewOf(stage, origins))));
    if (action === undefined || method !== 'POST') return reply(response, 'text/plain', 'Not found', 404);
    return reply(response, 'text/plain', await inTurn(action));
  });
  const start = await bundle('start');
  const { first, home } = stage.federation;
  for (const name of DEVICES) {
    const proxy = deviceProxy({
      target: name === 'guardian' ? first.adminUrl : home,
      pages: name === 'guardian' ? servers?.admin : servers?.portal,
      playground,
      setup: () => stage.story.setups[name],
      onReport: (report) => inTurn(() => stage.story.follow(report)),
      scripts: { start, device: await bundle(SCRIPTS[name]) },
      clock: stage.clock,
    });
    origins.set(name, await listenOnLoopback(proxy));
  }
  return playground;
}
