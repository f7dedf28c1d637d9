/** `npm run dev`: the playground on the sources, following each saved change (docs/adr/development.md). */
import { runPlayground, say } from '../run-playground.js';
import { servePages } from './serve-pages.js';
import { DEBUGGER_ADDRESS, nodeRestarter, runUnbundled } from './unbundled-nodes.js';
import { watchSources } from './watch-sources.js';

await runPlayground({
  async prepare(federation) {
    runUnbundled(federation);
    return { admin: await servePages('admin'), portal: await servePages('portal') };
  },
  async watch(federation) {
    await watchSources(nodeRestarter(federation));
    say(`Each guardian's database and node.log are in ${federation.plan.folder}.`);
    say(`A debugger can attach to ${federation.first.plan.name}'s node at ${DEBUGGER_ADDRESS}.`);
  },
});
