import { register } from 'node:module';

/* Set-up file of every Jest project. `load-browser-sources.mjs` replaces it for the browser half of the crypto package. */
process.setSourceMapsEnabled(true);
register('./module-hooks.mjs', import.meta.url, { data: { conditions: [] } });
