/** Serves the playground's page, its buttons, and one origin for each person. */
import { build } from 'esbuild';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { ROOT } from '#scripts/processes.mjs';
import type { DevFederation } from '../demo/dev-federation.js';
import { deviceProxy } from './device-proxy.js';
import { enrolPeople } from './enrol-people.js';
import { listenOnLoopback, reply } from './loopback-server.js';
import type { ShiftedClock } from './shifted-clock.js';
import { shortcuts } from './shortcuts.js';
import { ROLES, type Mail, type PlaygroundView, type Role } from './views.js';

const PAGES = join(ROOT, 'test/playground/page');
const POLICY = "default-src 'self'; img-src data:; frame-src http://127.0.0.1:*; frame-ancestors 'none'";

async function bundle(name: string): Promise<string> {
  const { outputFiles } = await build({ entryPoints: [join(PAGES, `${name}.ts`)], bundle: true, write: false });
  return outputFiles.map(({ text }) => text).join('');
}

/** The origins of the servers that have the web apps' files. */
export type PageServers = Readonly<Record<'admin' | 'portal', string>>;

/**
 * @param mail - grows as guardians send mail
 * @param servers - by default, the first node serves its built apps
 * @returns the link to the page
 */
export async function servePlayground(
  federation: DevFederation,
  clock: ShiftedClock,
  mail: readonly Mail[],
  servers?: PageServers,
): Promise<string> {
  const people = await enrolPeople(federation);
  const scripts = { start: await bundle('start'), device: await bundle('device') };
  const files = new Map<string, readonly [type: string, body: string]>([
    ['/', ['text/html', await readFile(join(PAGES, 'index.html'), 'utf8')]],
    ['/page.css', ['text/css', await readFile(join(PAGES, 'page.css'), 'utf8')]],
    ['/page.js', ['text/javascript', await bundle('page')]],
  ]);
  const actions = new Map(Object.entries(shortcuts(federation, clock)));
  const origins = new Map<Role, string>();
  const view = (): PlaygroundView => ({
    skippedMs: clock.skippedMs,
    guardians: federation.nodes.map(({ plan, isUp }) => ({ name: plan.name, isUp })),
    people: [...origins].map(([role, origin]) => ({
      role,
      origin,
      answers: people[role].answers,
      mail: mail.filter(({ to }) => to === people[role].mail),
    })),
  });
  // One at a time, or two tabs could start a node twice.
  let previous: Promise<unknown> = Promise.resolve();
  const playground = await listenOnLoopback(async ({ url = '/', method }, response) => {
    response.setHeader('content-security-policy', POLICY);
    const [file, action] = [files.get(url), actions.get(url.slice(1))];
    if (file !== undefined) return reply(response, ...file);
    if (url === '/view') return reply(response, 'application/json', JSON.stringify(view()));
    if (action === undefined || method !== 'POST') return reply(response, 'text/plain', 'Not found', 404);
    const result = previous.then(action, action);
    previous = result;
    return reply(response, 'text/plain', await result);
  });
  for (const role of ROLES) {
    const target = role === 'guardian' ? federation.first.adminUrl : federation.first.url;
    const pages = role === 'guardian' ? servers?.admin : servers?.portal;
    const proxy = deviceProxy({ target, pages, playground, setup: people[role], scripts, clock });
    origins.set(role, await listenOnLoopback(proxy));
  }
  return playground;
}
