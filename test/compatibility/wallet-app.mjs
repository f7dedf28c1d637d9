// Makes one call of a checkout's public library, as a wallet app does, and prints its result or error as JSON.
import { join } from 'node:path';
import process from 'node:process';
import { pathToFileURL } from 'node:url';

const { checkout, state, call, input, unreachablePath } = JSON.parse(process.argv[2]);
const load = (path) => import(pathToFileURL(join(checkout, 'libs/client/dist', path)).href);
const client = await load('index.js');
const { fileStore } = await load('node/index.js');

const store = await fileStore(state);
const context = client.clientContext({ store });
const send = (request, ...rest) =>
  request.path === unreachablePath
    ? Promise.reject(new client.TransportError('failed'))
    : context.transport.send(request, ...rest);

try {
  process.stdout.write(JSON.stringify(await client[call]({ ...context, transport: { send } }, input)));
} catch (error) {
  if (!(error instanceof client.ClientError)) throw error;
  process.stdout.write(JSON.stringify({ code: error.code, message: error.message }));
} finally {
  await store.release();
}
