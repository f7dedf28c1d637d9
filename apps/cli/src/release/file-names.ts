import { lstat } from 'node:fs/promises';
import { extname, join } from 'node:path';

/** Characters that are invalid in file names or could escape the folder, and dots that would hide the file. */
const UNSAFE = /[\\/:*?"<>|\p{Cc}\p{Bidi_Control}]|^\.+|[. ]+$/gu;
/** Windows opens a device for these names, whatever their extension. */
const DEVICE = /^(?=(?:con|prn|aux|nul|com\d|lpt\d)(?:\.|$))/i;

/** Some file systems ignore case and composition. */
const folded = (name: string): string => name.normalize('NFC').toLowerCase();

const isTaken = async (path: string): Promise<boolean> => (await lstat(path).catch(() => null)) !== null;

/** Finds an unused path in the folder for each label, keeping its extension: `wallet.dat`, `wallet.2.dat`. */
export async function freeNamesIn(folder: string, labels: readonly string[]): Promise<string[]> {
  const chosen = new Set<string>();
  const paths: string[] = [];
  for (const label of labels) {
    const own = label.replace(UNSAFE, '_').replace(DEVICE, '_');
    const extension = /^\.[a-z][a-z\d]*$/i.test(extname(own)) ? extname(own) : '';
    const stem = own.slice(0, own.length - extension.length);
    let name = own;
    for (let count = 2; chosen.has(folded(name)) || (await isTaken(join(folder, name))); count += 1)
      name = `${stem}.${String(count)}${extension}`;
    chosen.add(folded(name));
    paths.push(join(folder, name));
  }
  return paths;
}
