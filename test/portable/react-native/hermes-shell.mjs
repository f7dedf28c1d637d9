/*
 * `node hermes-shell.mjs FOLDER`: runs compiled bytecode on Hermes and lets it evaluate the lines of the standard input.
 * The shell of Hermes would run unoptimised source, and a compiled program can read nothing but further bytecode. So the input
 * is written into copies of a compiled module, which the program loads from two named pipes in turn.
 */
import { execFileSync, spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';

const program = join(process.argv[2], 'app.hbc');
const template = readFileSync(`${program}.1`);
const { 0: space, index: textAt } = /~{1000,}/.exec(template.toString('latin1'));
const nameAt = template.indexOf('input-10000000');

execFileSync('mkfifo', [`${program}.2`, `${program}.3`]);
spawn('hermes', [program], { stdio: ['ignore', 'inherit', 'inherit'] }).on('exit', () => process.kill(process.pid));

let count = 10_000_000;
for await (const chunk of process.stdin) {
  for (let at = 0; at < chunk.length; at += space.length - 1) {
    const segment = Buffer.from(template);
    segment[textAt + chunk.copy(segment, textAt, at, at + space.length - 1)] = 0;
    segment.write(`input-${++count}`, nameAt);
    await writeFile(`${program}.${2 + (count % 2)}`, segment);
  }
}
// The parent has gone, so end the process group.
process.kill(0);
