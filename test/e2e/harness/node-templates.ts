import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { NodePlan } from './guardian-node.js';

/*
 * Running `init` costs almost as much as starting a node. So the folder that it makes is kept, and later test files of the same
 * process get a copy. A copy has the template's keys, so a template serves one open world at a time.
 */

/** Templates that no open world uses. */
const free: string[] = [];
let parent: string | undefined;

/** Whether `init` would write nothing for this plan that {@link NodeTemplates.copyTo} does not. */
const isPlain = ({ databaseUrl, rootKeyOf, tls, environment, program }: NodePlan): boolean =>
  [databaseUrl, rootKeyOf, tls, environment, program].every((choice) => choice === undefined);

function newTemplateFolder(): string {
  if (parent === undefined) {
    const folder = mkdtempSync(join(tmpdir(), `wk-${String(process.pid)}-templates-`));
    process.once('exit', () => rmSync(folder, { recursive: true, force: true }));
    parent = folder;
  }
  return join(mkdtempSync(join(parent, 'node-')), 'data');
}

/** The templates that one world uses. */
export class NodeTemplates {
  readonly #taken: string[] = [];

  /**
   * Makes a node's folder from a template.
   *
   * @returns false when there is none for this plan: run `init`, then {@link keep}
   */
  copyTo(plan: NodePlan): boolean {
    const template = isPlain(plan) ? free.pop() : undefined;
    if (template === undefined) return false;
    this.#taken.push(template);
    cpSync(template, plan.folder, { recursive: true });
    const path = join(plan.folder, 'node.json');
    const file = JSON.parse(readFileSync(path, 'utf8'));
    const own = {
      name: plan.name,
      publicUrl: plan.url,
      contact: `call ${plan.name}`,
      public: { ...file.public, port: plan.publicPort },
      admin: { ...file.admin, port: plan.adminPort },
      behindProxy: plan.behindProxy ?? false,
      logLevel: plan.logLevel ?? 'info',
    };
    writeFileSync(path, `${JSON.stringify({ ...file, ...own }, null, 2)}\n`);
    return true;
  }

  /** Keeps the folder that `init` has just made. */
  keep(plan: NodePlan): void {
    if (!isPlain(plan)) return;
    const template = newTemplateFolder();
    cpSync(plan.folder, template, { recursive: true });
    this.#taken.push(template);
  }

  /** Lets other worlds use them. */
  release(): void {
    free.push(...this.#taken.splice(0));
  }
}
