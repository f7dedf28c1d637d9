/** Packages that stay outside the bundles and must be installed: native addons, and packages that load files next to their own. */
export const LEFT_OUT = ['argon2', 'libsql', 'pg', 'pino', 'sodium-native'];
