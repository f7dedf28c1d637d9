/* Asks listeners on loopback, because a server behind a router often cannot reach its own public address. */
import http from 'node:http';
import https from 'node:https';
import { setTimeout as sleep } from 'node:timers/promises';

/** Resolves to null if the page is served under that host name, on port 443 with a valid certificate; otherwise to the reason. */
export function findProblem({ port, name, path, anyStatus = false }) {
  return new Promise((resolve) => {
    const options = { host: '127.0.0.1', port, path, headers: { host: name }, agent: false, timeout: 10_000 };
    const request = (port === 443 ? https : http).get(options, (response) => {
      resolve(anyStatus || response.statusCode === 200 ? null : `status ${response.statusCode}`);
      response.destroy();
    });
    request.on('timeout', () => request.destroy(new Error('no answer')));
    request.on('error', ({ code, message }) => resolve(code === 'EPROTO' ? 'no certificate' : (code ?? message)));
  });
}

/** Repeats {@link findProblem} until there is none, the time is over or `isPossible` returns false. */
export async function waitUntilServed(page, seconds, isPossible = () => true) {
  const end = Date.now() + seconds * 1000;
  for (;;) {
    const problem = await findProblem(page);
    if (problem === null || Date.now() >= end || !isPossible()) return problem;
    await sleep(500);
  }
}
