// Runs wardkeep-guardian with the presets that follow from Umbrel's settings, which Compose cannot interpolate.
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findAddresses } from './addresses.mjs';

const { env } = process;
env.WARDKEEP_INSTALLATION = 'umbrel';
// Without addresses the node starts unreachable, and the app's page says what to enter.
const addresses = findAddresses(env.WARDKEEP_TAILNET);
if (addresses !== null) {
  env.WARDKEEP_PUBLIC_URL = addresses.publicUrl;
  env.WARDKEEP_INTERNET_ADMIN_URL = addresses.adminUrl;
}
if (env.APP_PASSWORD) {
  env.WARDKEEP_SETUP_CODE_FILE = join(mkdtempSync(join(tmpdir(), 'wardkeep-')), 'setup-code');
  writeFileSync(env.WARDKEEP_SETUP_CODE_FILE, env.APP_PASSWORD, { mode: 0o600 });
}

await import('../../scripts/bin/wardkeep-guardian.mjs');
