import { appConfig } from '@wardkeep/ui/vite';
import { mergeConfig } from 'vite';
import { staticSite } from './vite-site.js';

const groups = [
  { name: 'optional-strength', test: /@zxcvbn-ts/ },
  // The Spanish for the English texts of the initial chunk.
  { name: 'start-es', test: /messages[\\/]((errors|forms|progress)\.)?es\.json$/ },
  // What an invite needs while she types her name.
  { name: 'links', test: /(flow-choice|join-step|welcome-checks|before-first-key)\.tsx$/ },
];

export default mergeConfig(appConfig({ port: 5175, groups }), { plugins: [staticSite()] });
