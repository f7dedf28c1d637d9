/** Routes between nodes that are not peers yet, and so cannot authenticate each other. */
import {
  ceremonyResponse,
  ceremonySignaturesBody,
  invitationBody,
  nextEpochKeysBody,
  nextEpochKeysResponse,
  peerInvitationResponse,
  preflightBody,
  preflightResponse,
  proposalBody,
} from '../peer.js';
import { ANYONE } from './access.js';
import type { RouteTable } from './declaration.js';

export const CEREMONY_API = {
  proposal: {
    method: 'POST',
    path: '/ceremony/v1/proposal',
    summary: 'Deliver a founding proposal',
    access: ANYONE,
    rateBucket: 'ceremony',
    body: proposalBody,
    bodyLimit: 512 * 1024,
    response: ceremonyResponse,
  },
  signatures: {
    method: 'POST',
    path: '/ceremony/v1/signatures',
    summary: 'Exchange signatures on a config',
    access: ANYONE,
    rateBucket: 'ceremony',
    body: ceremonySignaturesBody,
    response: ceremonyResponse,
  },
  preflight: {
    method: 'POST',
    path: '/ceremony/v1/preflight',
    summary: 'Check connectivity to proposed guardians',
    access: ANYONE,
    rateBucket: 'ceremony',
    body: preflightBody,
    response: preflightResponse,
  },
  newcomerKeys: {
    method: 'POST',
    path: '/ceremony/v1/reshare/seat',
    summary: 'Get a new guardian’s keys',
    access: ANYONE,
    rateBucket: 'ceremony',
    body: nextEpochKeysBody,
    response: nextEpochKeysResponse,
  },
  invitation: {
    method: 'POST',
    path: '/ceremony/v1/reshare/invitation',
    summary: 'Invite a new guardian',
    access: ANYONE,
    rateBucket: 'ceremony',
    body: invitationBody,
    // The config chain grows with every epoch.
    bodyLimit: 4 * 1024 * 1024,
    response: peerInvitationResponse,
  },
} as const satisfies RouteTable;
