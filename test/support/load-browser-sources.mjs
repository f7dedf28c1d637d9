import { registerHooks } from './register-hooks.mjs';

/* As `load-sources.mjs`, with the implementations of the crypto package that browsers run. */
registerHooks(['browser']);
