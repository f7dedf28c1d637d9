/** The routes that guardians call with a signed header, by name. */
import { PEER_MEMORY_API } from './peer-memory.js';
import { PEER_MAIL_API } from './peer-mail.js';
import { PEER_REPLICATION_API } from './peer-replication.js';
import { PEER_RESHARE_API } from './peer-reshare.js';
import type { BodyOf, ResponseOf } from './request.js';

type PeerApi = typeof PEER_REPLICATION_API & typeof PEER_MAIL_API & typeof PEER_MEMORY_API & typeof PEER_RESHARE_API;

export const PEER_API: PeerApi = {
  ...PEER_REPLICATION_API,
  ...PEER_MAIL_API,
  ...PEER_MEMORY_API,
  ...PEER_RESHARE_API,
};

export type PeerRoute = keyof PeerApi;
export type PeerBody<Name extends PeerRoute> = BodyOf<PeerApi[Name]>;
export type PeerResult<Name extends PeerRoute> = ResponseOf<PeerApi[Name]>;
