/** A device's state, as it is stored and as a key file holds it. */
import { importState, memoryStore } from '@wardkeep/client/internal';
import { encodeBase64url, utf8 } from '@wardkeep/crypto/internal';
import { z } from 'zod';
import { frozen } from '../samples.js';
import { type FuzzTarget, textParser } from '../target.js';

const PLAIN = 'wardkeep-state-plain:1:';
const { stored } = frozen('device-state', z.object({ stored: z.string() }));
const scenes = z.object({ states: z.object({ recovered: z.string(), unconfirmedTakeOver: z.string() }) });
const RECOVERIES = ['device-states-to-migrate', 'device-state-3'].flatMap((name) =>
  Object.values(frozen(name, scenes).states),
);
const { answers } = frozen('device-state-4', z.object({ states: z.object({ answers: z.string() }) })).states;
const EMPTY = JSON.stringify({ version: 1, federations: [], owners: [], backups: [], enrolments: [], claims: [] });
const STATES = [stored, ...RECOVERIES, answers, EMPTY];

/** Without a passphrase, an encrypted key file is rejected before Argon2id runs. */
const readKeyFile = (text: string): unknown => importState({ store: memoryStore() }, text);

export const target: FuzzTarget = {
  covers: ['client/src/core/state/', 'transfer/export-state', 'statements/fields', 'early-recognition/'],
  parsers: {
    state: { seeds: STATES.map(utf8), read: (input) => readKeyFile(PLAIN + encodeBase64url(input)) },
    keyFile: textParser([PLAIN + encodeBase64url(utf8(EMPTY))], readKeyFile),
  },
};
