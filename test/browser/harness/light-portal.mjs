/* Loaded by `--import`: a guardian then serves the portal from the folder in this module's URL. See `global-setup.mjs`. */
process.env['WARDKEEP_PORTAL_APP'] = new URL(import.meta.url).searchParams.get('folder');
