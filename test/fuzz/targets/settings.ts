/** Text and JSON files, addresses and keys that an operator enters, and the framing of requests. */
import { encodeBech32m, signingKeyPairFromSeed, utf8 } from '@wardkeep/crypto/internal';
import { parseMailSender } from '@wardkeep/operator';
import { decodeFrame, encodeBodyWhole, parseMailAddress, parseNewSecretFile } from '@wardkeep/protocol/internal';
import { parseJsonFile } from '@wardkeep/protocol/internal/json-file';
import { durationField, typedDate } from '../../../apps/cli/src/terminal/time.js';
import { parsePeerHeader, signPeerHeader } from '../../../apps/guardian/src/modules/peers/peer-header.js';
import { parseCopyName } from '../../../apps/guardian/src/modules/share-files/copies/copy-name.js';
import { NodeFile } from '../../../apps/guardian/src/platform/config/node-file.js';
import { describeDatabase, parseDatabaseUrl } from '../../../apps/guardian/src/platform/database/database-url.js';
import { parseBoundedJson } from '../../../apps/guardian/src/platform/http/bounded-json.js';
import { readSecret } from '../../../apps/guardian/src/platform/keystore/wrapped-key.js';
import { ProblemError } from '../../../apps/guardian/src/platform/problem/problem-error.js';
import { StartError } from '../../../apps/guardian/src/platform/start-error.js';
import { type FuzzTarget, textParser } from '../target.js';

const listener = { host: '127.0.0.1', port: 8080 };
const SETTINGS = JSON.stringify(
  {
    name: 'Ada "Å"',
    publicUrl: 'https://ada.example',
    public: listener,
    admin: listener,
    internetAdmin: { ...listener, url: 'https://admin.ada.example' },
    trustedProxies: ['10.0.0.0/8', '::1'],
    copies: { remote: 'drive:keep' },
    rateLimits: { login: { perMinute: 1.5, burst: 2 } },
  },
  null,
  1,
);
const BODY = { part: { index: 2, sealed: ['ü\n"\\'] } };
const bytes = new Uint8Array(32).fill(1);
const request = { method: 'POST', path: '/', recipientKey: 'key', body: bytes };
const PEER_HEADER = signPeerHeader(request, 1, signingKeyPairFromSeed(bytes), 1.8e12, bytes.subarray(16));
const UNSEAL_KEY = encodeBech32m('wu', new Uint8Array(33).fill(1));
const DATABASE_URLS = [
  'postgresql://ada:p%40ss@db.example:5432/keep?sslmode=require',
  'postgres://ada@/keep?host=/run',
];

export const target: FuzzTarget = {
  covers: [
    'protocol/src/input/',
    'api/frame',
    'operator/src/api/mail',
    'terminal/time',
    'peers/peer-header',
    'copies/copy-name',
    'platform/config/',
    'database/database-url',
    'http/bounded-json',
    'keystore/wrapped-key',
  ],
  errors: [ProblemError, StartError],
  parsers: {
    jsonFile: {
      seeds: [utf8(SETTINGS), Buffer.from(`\ufeff${SETTINGS}`, 'utf16le')],
      read: (input) => parseJsonFile(input, NodeFile, 'node.json'),
    },
    textFile: { seeds: [utf8('\ufeffseven otters?\r\n')], read: (input) => parseNewSecretFile(input, 'passphrase') },
    mailAddress: textParser(['<mailto:anna@bücher.example>'], parseMailAddress),
    mailSender: textParser(['"Ada \\"L\\"" <ada@example.org>'], parseMailSender),
    duration: textParser(['30 days', '٢ weeks'], (text) => [durationField.safeParse(text), typedDate.safeParse(text)]),
    databaseUrl: textParser(DATABASE_URLS, (text) =>
      describeDatabase({ provider: 'postgresql', url: parseDatabaseUrl(text) }),
    ),
    unsealKey: textParser([`Key 1: ${UNSEAL_KEY}`], (text) => readSecret('unseal-keys', text)),
    copyName: textParser([`2027-01-31T10-00-00.keys1.machine2.${'ab'.repeat(10)}.wkshare`], parseCopyName),
    peerHeader: textParser([PEER_HEADER], parsePeerHeader),
    body: { seeds: [encodeBodyWhole(BODY).bytes], read: (input) => parseBoundedJson(input, 100) },
    frame: { seeds: [encodeBodyWhole({ ...BODY, payload: bytes }).bytes], read: decodeFrame },
  },
};
