import { registerHooks } from './register-hooks.mjs';

/* Set-up file of every Jest project. `load-browser-sources.mjs` replaces it for the browser half of the crypto package. */
registerHooks([]);
