// Makes one call of a checkout's client library, as a wallet app does, and prints its result or error as JSON.
import { join } from 'node:path';
import process from 'node:process';
import { pathToFileURL } from 'node:url';

const { checkout, state, call, input, fault } = JSON.parse(process.argv[2]);
const load = (path) => import(pathToFileURL(join(checkout, 'libs/client/dist', path)).href);
const client = await load('internal.js');
const { fileStore } = await load('node/index.js');

const store = await fileStore(state);
const context = client.clientContext({ store });

async function send(request, ...rest) {
  if (request.path !== fault?.path) return context.transport.send(request, ...rest);
  if (fault.lost === 'response') await context.transport.send(request, ...rest);
  throw new client.TransportError('failed');
}

try {
  const result = await client[call]({ ...context, transport: { send } }, input);
  process.stdout.write(JSON.stringify(result ?? null));
} catch (error) {
  if (!(error instanceof client.ClientError)) throw error;
  process.stdout.write(JSON.stringify({ code: error.code, message: error.message }));
} finally {
  await store.release();
}
