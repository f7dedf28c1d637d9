// Her life before any event, and the points at which histories start.
import type { History } from './history.js';
import type { Person, Signer } from './world.js';

export const signerOf = (person: Person, key: string, device = key): Signer => ({ person, device, key });

/** She has married, moved her wallet to her new name, and replaced Ben with Cara. Her old will keeps her former name. */
export async function begin(history: History): Promise<void> {
  const phone = signerOf('Ada', 'phone');
  await history.save(phone, 'old will', 'Cara', 'former');
  await history.save(phone, 'wallet', 'Ben', 'former');
  await history.save(phone, 'wallet', 'Ben', 'present');
  await history.world.copyDevice('phone', 'laptop');
  await history.save(phone, 'will', 'Ben', 'present');
  await divorce(history, ['wallet', 'will']);
  await history.wait(40);
}

export async function divorce(history: History, items: readonly string[]): Promise<void> {
  await history.wait(90);
  history.beforeDivorce = history.world.now;
  await history.wait(1);
  for (const item of items) await history.sign(signerOf('Ada', 'phone'), item, { kind: 'conditions', heir: 'Cara' });
}

const THEFT = ['he steals her phone', 'he names himself', '35 days pass'];

export const STARTS: Record<string, readonly string[]> = {
  'before the theft': [],
  'after the theft': THEFT,
  'after the report': ['he steals her phone', 'he names himself in her will', 'he replaces her wallet', 'she reports'],
  'after her recovery': [...THEFT, 'she recovers'],
  'after a theft without a sentence': ['she drops her sentence', '35 days pass', 'he steals her phone'],
  'after her death': ['he steals her phone', 'she dies'],
};
