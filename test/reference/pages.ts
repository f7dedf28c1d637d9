/** All generated files of docs/reference. */
import { join } from 'node:path';
import { ROOT } from '#scripts/processes.mjs';
import { auditScopePage } from './audit-scope.js';
import { cliPage } from './cli.js';
import { conditionsPage } from './conditions.js';
import { configurationPage } from './configuration.js';
import { errorsPage } from './errors.js';
import { limitsPage } from './limits.js';
import { labelsPage, statementsPage } from './protocol.js';
import { webhooksPage } from './webhooks.js';

export const REFERENCE = join(ROOT, 'docs/reference');

/** Renders each file. A renderer throws if an item has no description. */
export const PAGES: Readonly<Record<string, () => string | Promise<string>>> = {
  'cli.md': cliPage,
  'conditions.md': conditionsPage,
  'configuration.md': configurationPage,
  'errors.md': errorsPage,
  'limits.md': limitsPage,
  'statements.md': statementsPage,
  'derivation-labels.md': labelsPage,
  'webhooks.md': webhooksPage,
  'audit-scope.md': auditScopePage,
};
