import { appConfig } from '@wardkeep/ui/vite';
import { mergeConfig } from 'vite';
import { staticSite } from './vite-site.js';

const early = { name: 'invite-reader', test: /invite-reader\.ts$/ };

const groups = [
  { name: 'invite-check', test: /invite-check\.alone\.ts$/ },
  { name: 'optional-strength', test: /@zxcvbn-ts/ },
  { name: 'phone-numbers', test: /libphonenumber-js|phone-number\.js$/ },
  // The Spanish for the English texts of the initial chunk.
  { name: 'start-es', test: /messages[\\/]((advice|alerts|errors|forms|progress)\.)?es\.json$/ },
  // Only heirs read these.
  { name: 'heirs-en', test: /(heirs|estate)\.en\.json$/ },
  { name: 'heirs-es', test: /(heirs|estate)\.es\.json$/ },
  // What an invite needs while she types her name.
  { name: 'links', test: /(flow-choice|join-step|welcome-checks|before-first-key)\.tsx$/ },
  // The rest of an enrolment, up to its kit.
  { name: 'protect', test: /(protect-steps|own-plans|kit-page)\.tsx$/ },
  { name: 'qr-decoder', test: /read-qr\.ts$/ },
];

export default mergeConfig(appConfig({ port: 5175, groups, early }), { plugins: [staticSite()] });
