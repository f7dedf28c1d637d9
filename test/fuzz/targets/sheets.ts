/** Rescue sheets, and the sheets of an owner's paper kit. */
import { utf8 } from '@wardkeep/crypto/internal';
import {
  encodePaperKit,
  openKit,
  parsePaperKit,
  parseRescueKeys,
  parseRescueSheet,
  readKitCode,
  readKitLines,
} from '@wardkeep/protocol/internal';
import { z } from 'zod';
import { LINE_BYTES, readLine, writeLine } from '../../../libs/protocol/src/recovery/paper-kit/kit-line.js';
import { ID_BYTES, OWN_LINES } from '../../../libs/protocol/src/recovery/paper-kit/split-kit.js';
import { frozen } from '../samples.js';
import { type FuzzTarget, textParser } from '../target.js';

const rescue = frozen('rescue-sheet', z.object({ sheet: z.string(), printed: z.array(z.string()) }));
const RESCUE_SHEETS = [rescue.sheet, rescue.printed.join('\n')];
const kitSheet = z.object({ lines: z.array(z.string()), codes: z.tuple([z.string()]) });
const { sheets } = frozen('paper-kit', z.object({ sheets: z.tuple([kitSheet, kitSheet], kitSheet) }));
const [first, second] = sheets;
const FIRST_READ = readKitCode(null, first.codes[0]);
const KIT = encodePaperKit({
  federation: 'Harbour',
  invite: 'wk1qq',
  guardians: [{ name: 'Ä', contact: '5' }],
  note: '',
});

/** Where a line stands, which its checksum covers. The first line has the sheet's number in byte 5, and then the set's id. */
function placeOf(line: number, head: Uint8Array) {
  const id = head.subarray(6, 6 + ID_BYTES);
  if (line === 1) return { line };
  return line <= OWN_LINES ? { line, id, sheet: head[5] ?? 0 } : { line, id };
}

/** Prints any bytes as a sheet whose lines have correct checksums. */
function printed(bytes: Uint8Array): string {
  const lines = Array.from({ length: Math.ceil(bytes.length / LINE_BYTES) }, (_, at) =>
    writeLine(placeOf(at + 1, bytes), bytes.subarray(at * LINE_BYTES, (at + 1) * LINE_BYTES)),
  );
  return lines.join('\n');
}

function bytesOfSecondSheet(): Uint8Array {
  const [top = '', ...rest] = second.lines.slice(0, OWN_LINES);
  const head = readLine({ line: 1 }, top) ?? new Uint8Array();
  const own = rest.map((text, at) => readLine(placeOf(at + 2, head), text) ?? new Uint8Array());
  return Buffer.concat([head, ...own, ...FIRST_READ.common.values()]);
}

/** Reads the typed sheet both after an intact one and before it, because the last sheet's parameters count. */
async function readTyped(typed: string): Promise<unknown> {
  const { read } = readKitLines(null, typed);
  if (read === null) return null;
  await openKit(readKitCode(read, first.codes[0]));
  return parsePaperKit((await openKit(readKitLines(FIRST_READ, typed).read ?? read)).kit);
}

export const target: FuzzTarget = {
  covers: [
    'recovery/paper-kit/',
    'share-files/rescue-sheet',
    'input/digits',
    'crypto/src/age-keys',
    'crypto/src/shards',
  ],
  parsers: {
    rescueSheet: textParser(RESCUE_SHEETS, parseRescueSheet),
    rescueKeys: textParser(RESCUE_SHEETS, (text) => parseRescueKeys(text)),
    scannedKit: textParser(second.codes, (code) => openKit(readKitCode(FIRST_READ, code))),
    typedKit: textParser([second.lines.join('\n')], readTyped),
    kitLines: { seeds: [bytesOfSecondSheet()], read: (input) => readTyped(printed(input)) },
    kitContent: { seeds: [KIT, utf8(` ${new TextDecoder().decode(KIT)}\n`)], read: parsePaperKit },
  },
};
