// A 2-of-3 federation with the default waits.
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { cryptoReady } from '@wardkeep/crypto/internal';
import type { Membership } from '@wardkeep/protocol/internal';
import { ROOT } from '#scripts/processes.mjs';

// The package's index loads only under Jest.
const { buildFederation } = await import(pathToFileURL(join(ROOT, 'libs/testing/dist/federation.js')).href);
await cryptoReady();
const policies = { recoveryDelaySeconds: 7 * 86_400, inheritanceWaitingSeconds: 30 * 86_400 };
const federation = buildFederation({ guardians: 3, policies });

export const MEMBERSHIP: Membership = federation.membership;
export const FOUNDED_AT: number = federation.now;
