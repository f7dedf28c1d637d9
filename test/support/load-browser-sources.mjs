import { register } from 'node:module';

/* As `load-sources.mjs`, with the implementations of the crypto package that browsers run. */
process.setSourceMapsEnabled(true);
register('./module-hooks.mjs', import.meta.url, { data: { conditions: ['browser'] } });
