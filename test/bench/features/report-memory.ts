// Loaded into a command by `--import`.
import { writeSync } from 'node:fs';
import { peakMemoryOf } from '../frame/peak-memory.js';

process.on('exit', () => writeSync(2, `\npeak MiB: ${String(peakMemoryOf())}\n`));
