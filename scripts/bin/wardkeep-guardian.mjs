#!/usr/bin/env node
import { launch } from './launch.mjs';

await launch('apps/guardian/dist/bundle/wardkeep-guardian.js');
