import { appConfig } from '@wardkeep/ui/vite';
import { defineConfig } from 'vite';

/** `WARDKEEP_NODE=http://127.0.0.1:PORT npm run dev -w apps/portal` asks that node for the digest of the portal; all else goes to guardians directly. */
const node = process.env.WARDKEEP_NODE ?? 'http://127.0.0.1:8080';

const groups = [
  { name: 'optional-strength', test: /@zxcvbn-ts/ },
  // The Spanish for the English texts of the initial chunk.
  { name: 'start-es', test: /messages[\\/]((errors|forms|progress)\.)?es\.json$/ },
  // What an invite needs while she types her name, and what the link in a warning shows first.
  { name: 'links', test: /(pause-page|flow-choice|join-step|welcome-checks|before-first-key)\.tsx$/ },
];

export default defineConfig(appConfig({ port: 5175, groups, proxy: { '/v1': node } }));
