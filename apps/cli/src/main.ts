#!/usr/bin/env node
import { setDefaultAutoSelectFamilyAttemptTimeout } from 'node:net';
import { ADDRESS_ATTEMPT_MS } from '@wardkeep/protocol/internal';
import { runCli } from './program.js';
import { systemTerminal } from './terminal/terminal.js';

setDefaultAutoSelectFamilyAttemptTimeout(ADDRESS_ATTEMPT_MS);

const interruption = new AbortController();
// The first Ctrl-C lets the operation save its progress; the second kills the process.
process.once('SIGINT', () => interruption.abort());
process.once('SIGTERM', () => interruption.abort());
// On a closed terminal, stop a foreground node, which would otherwise treat SIGHUP as a reload.
process.once('SIGHUP', () => interruption.abort());

process.exitCode = await runCli(process.argv.slice(2), systemTerminal(), interruption.signal);
