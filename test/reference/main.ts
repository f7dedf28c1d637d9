/** `npm run docs:reference`: regenerates docs/reference, the conditions' alert rules, and the Rust crate's bindings. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { BINDINGS, renderBindings } from '../rust/bindings/modules.js';
import { ALERTS, renderAlerts } from './alerts.js';
import { PAGES, REFERENCE } from './pages.js';

for (const [name, render] of Object.entries(PAGES)) {
  try {
    writeFileSync(join(REFERENCE, name), await render());
  } catch (error) {
    process.stderr.write(`${name}: ${(error as Error).message}\n`);
    process.exitCode = 1;
  }
}
for (const [name, text] of Object.entries(renderBindings())) writeFileSync(join(BINDINGS, name), text);
writeFileSync(ALERTS, renderAlerts());
await import('./openapi.js');
