/** Node.js's counterpart of the crate's one_call.rs: starts the client, makes one call and exits. */
import { json } from 'node:stream/consumers';
import * as client from '@wardkeep/client';
import { fileStore } from '@wardkeep/client/node';
import type { Json } from '../../portable/embedded-client.js';
import type { OneCall } from '../../rust/cargo.js';

const { folder, name, args } = (await json(process.stdin)) as OneCall;
const store = await fileStore(folder);
const loadMs = performance.now();
const result = await (client as Json)[name](client.clientContext({ store }), ...args);
await store.release();
process.stdout.write(JSON.stringify({ result, loadMs }), () => process.exit());
