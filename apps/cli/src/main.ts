#!/usr/bin/env node
import { systemTerminal } from './terminal/terminal.js';
import { readVersion } from './version.js';

const [argv, terminal] = [process.argv.slice(2), systemTerminal()];
// Loading the parser of arguments would take longer than all the rest.
if (argv.length === 1 && argv[0] === '--version') terminal.out(`${readVersion()}\n`);
else {
  const { runProcess } = await import('./run-process.js');
  process.exitCode = await runProcess(argv, terminal);
}
