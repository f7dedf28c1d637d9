import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { ROOT } from '#scripts/processes.mjs';

const load = (path: string) => import(pathToFileURL(join(ROOT, 'apps/guardian/dist/modules/membership', path)).href);

/**
 * Makes the nodes of this process sign cards that offer only suite 1, like those of a stored suite 1 federation.
 *
 * @returns A function that undoes it.
 */
export async function signSuite1Cards(): Promise<() => void> {
  await import('reflect-metadata');
  const { prototype } = (await load('own-card.service.js')).OwnCardService;
  const { SOFTWARE_VERSION } = await load('software-version.js');
  const { offerSuite2 } = prototype;
  prototype.offerSuite2 = async () => SOFTWARE_VERSION;
  return () => Object.assign(prototype, { offerSuite2 });
}
