#!/usr/bin/env node
import { launch } from './launch.mjs';

await launch('apps/cli/dist/bundle/wardkeep.js');
