import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { STAMPS } from './stamp.mjs';

/**
 * @param {string} app the folder of a program or web app, such as `apps/cli`
 * @returns {string} the file in which its bundler lists the modules that it included: one path a line, from the top of the checkout
 */
export const moduleListOf = (app) => join(STAMPS, `modules-${app.replaceAll('/', '-')}`);

/**
 * @param {string} modules one path a line, from the top of the checkout
 * @returns {string[]} the installed packages that they belong to, by their paths in the lock file
 */
export const packagesOf = (modules) => [...new Set(modules.match(/^.*node_modules\/(@[^/]+\/)?[^/]+(?=\/)/gm))];

/**
 * @param {string} app as for {@link moduleListOf}
 * @returns {string[]} the packages that its last build included, by their paths in the lock file
 */
export function bundledPackages(app) {
  return packagesOf(readFileSync(moduleListOf(app), 'utf8'));
}
