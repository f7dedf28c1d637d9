import { ensureInstalled } from './ensure-installed.mjs';

/* Installs the packages if they are missing, for a command that needs no build. */
await ensureInstalled();
