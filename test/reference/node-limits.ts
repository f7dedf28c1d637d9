/**
 * The guardian's constants that docs/reference/limits.md lists: descriptions by file name and constant. The values are
 * read from the source, whose comments mostly give a limit's reason and not its meaning.
 */
export type Constants = Readonly<Record<string, Readonly<Record<string, string>>>>;

export const HTTP: Constants = {
  'connection-limits.ts': {
    MAX_CONNECTIONS: 'Connections per listener',
    PEERS_RESERVE: 'Further connections for addresses that peers have signed from',
    SHARE_PER_ADDRESS: 'Connections that a client keeps when the listener is full, unless behind a proxy',
  },
  'request-queue.ts': {
    MAX_RUNNING: 'Client requests in progress; vetoes have as many again',
    SLOT_MS: 'Time for which a request counts as in progress',
    'MAX_WAITING.first': 'Waiting requests at which the first step of an operation is shed',
    'MAX_WAITING.later': 'Waiting requests at which a later step is shed',
    'MAX_WAITING.veto': 'Waiting vetoes that have priority',
    MAX_VETOES_PER_CLIENT: 'The same, of one client',
    MAX_VETOES_IN_A_ROW: 'Vetoes that start before another request gets a turn',
    RETRY_AFTER_SECONDS: '`Retry-After` of a shed request, in seconds',
  },
  'load-shedding.ts': { MAX_VETO_BYTES: 'Size of a request that can count as a veto' },
  'listeners.ts': {
    'SERVER_OPTIONS.maxHeaderSize': 'Size of a request head',
    'SERVER_OPTIONS.headersTimeout': 'Time to send a request head, or for a TLS handshake',
    'SERVER_OPTIONS.requestTimeout': 'Time to send a whole request',
    'SERVER_OPTIONS.keepAliveTimeout': 'Idle time between requests',
  },
  'body-stream.ts': {
    GRACE_MS: 'Time to send a body before the minimum rate applies',
    MIN_BYTES_PER_SECOND: 'Minimum rate of a body, per second',
    STALL_MS: 'Longest pause within a body',
    MAX_BODY_MS: 'Time to send the largest body at the minimum rate',
  },
  'body-budget.service.ts': {
    ADDRESS_BYTES: 'Bodies in memory per unauthenticated client',
    'POOL_BYTES.anonymous': 'Bodies in memory of all unauthenticated clients',
    'POOL_BYTES.known': 'Bodies in memory of peers and operators together',
    FREE_BYTES: 'Start of each body that is not counted',
  },
  'handler.interceptor.ts': {
    HANDLER_TIMEOUT: 'Time until a response starts, plus the time to send a body if it has a payload',
  },
  'stream-response.ts': { IDLE_TIMEOUT_MS: 'Time that a streamed response may make no progress' },
  'problem.filter.ts': {
    LINGER_MS: 'Time spent draining a rejected body',
    LINGER_BYTES: 'Amount drained of a rejected body',
    MAX_DETAIL: "Characters of an error's detail",
  },
  'input.pipe.ts': {
    MAX_ISSUES: 'Validation issues in an error',
    MAX_CHARACTERS: 'Characters per validation issue',
  },
};

export const JSON_BODIES: Constants = {
  'body-reader.service.ts': {
    DEFAULT_BODY_LIMIT: 'Size, except on the routes below',
    MAX_UNSIGNED_VALUES: 'Values in a body',
    MAX_PEER_VALUES: 'Values in a body that a peer has signed',
  },
  'bounded-json.ts': { MAX_DEPTH: 'Levels of nesting, also in responses from other nodes' },
};

export const OUTGOING: Constants = {
  'node.client.ts': {
    TIMEOUT_MS: 'Default time for a request to another node',
    MAX_RESPONSE_BYTES: 'Size of a JSON response',
  },
  'http-peer.transport.ts': { MAX_VALUES: 'Values in a JSON response' },
};

export const POOLS: Constants = {
  'statement-bounds.service.ts': { MAX_CONFLICTING: 'Conflicting statements of one signer' },
  'intake-limit.service.ts': { PER_MINUTE: 'New claims a minute from all clients without an admission code' },
  'claim-quota.service.ts': {
    MAX_LIVE: 'Live claims per pool',
    MAX_UNREADABLE: 'Further claims per pool that the node cannot decrypt',
    PEER_CLAIM_MIN_AGE_MS: "Age before a peer's undecryptable claim can be evicted",
  },
  'claim-scope.service.ts': {
    MAX_UNKNOWN: 'Vetoes, or overrides, per signer, claim and backup until the claimed identity is verified',
  },
  'acknowledgement.worker.ts': { MAX_PER_DAY: 'Instances of one guardian that a node acknowledges a day' },
  'parked-statement.service.ts': {
    MAX_PER_ORIGIN: 'Parked statements per pool',
    MAX_CHARACTERS_PER_ORIGIN: 'Characters of parked statements per pool',
    MAX_PER_SIGNER: 'Parked statements per signer in a pool',
  },
};
