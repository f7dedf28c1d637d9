import '../../support/argon2-light.mjs';

/* Loaded by `--import` into the guardians of browser tests. See `test/support/project-environment.mjs`. */

process.env['WARDKEEP_PORTAL_APP'] ??= new URL(import.meta.url).searchParams.get('portal');
