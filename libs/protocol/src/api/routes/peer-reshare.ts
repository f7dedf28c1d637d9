/** Peer routes for the reshare data that is not replicated as statements. */
import { sealedAnswerBody, sealedAnswerResponse } from '../../reshare/sealed-answer.js';
import {
  backupCopiesBody,
  backupCopiesResponse,
  namedPeopleBody,
  namedPeopleResponse,
  nextEpochKeysBody,
  nextEpochKeysResponse,
  payloadPieceBody,
  payloadPieceResponse,
  reshareConsentBody,
  reshareConsentResponse,
  reshareContentBody,
  reshareContentResponse,
  resharePartsBody,
  resharePartsResponse,
} from '../peer.js';
import { PEER } from './access.js';
import type { RouteTable } from './declaration.js';

export const PEER_RESHARE_API = {
  nextEpochKeys: {
    method: 'POST',
    path: '/peer/v1/reshare/seat',
    summary: 'Get next-epoch keys',
    access: PEER,
    body: nextEpochKeysBody,
    response: nextEpochKeysResponse,
  },
  reshareContent: {
    method: 'POST',
    path: '/peer/v1/reshare/content',
    summary: 'Get a text by its digest',
    access: PEER,
    body: reshareContentBody,
    response: reshareContentResponse,
  },
  sealedAnswer: {
    method: 'POST',
    path: '/peer/v1/reshare/answer',
    summary: 'Get a complaint’s answer',
    access: PEER,
    body: sealedAnswerBody,
    response: sealedAnswerResponse,
  },
  backupCopies: {
    method: 'POST',
    path: '/peer/v1/reshare/backups',
    summary: 'Get backups without parts',
    access: PEER,
    body: backupCopiesBody,
    response: backupCopiesResponse,
  },
  payloadPiece: {
    method: 'POST',
    path: '/peer/v1/reshare/payload',
    summary: 'Get a chunk of a payload',
    access: PEER,
    body: payloadPieceBody,
    response: payloadPieceResponse,
  },
  namedPeople: {
    method: 'POST',
    path: '/peer/v1/reshare/people',
    summary: 'Get sealed identities',
    access: PEER,
    body: namedPeopleBody,
    response: namedPeopleResponse,
  },
  reshareParts: {
    method: 'POST',
    path: '/peer/v1/reshare/parts',
    summary: 'Count finished batches',
    access: PEER,
    body: resharePartsBody,
    response: resharePartsResponse,
  },
  reshareConsent: {
    method: 'POST',
    path: '/peer/v1/reshare/consent',
    summary: 'Ask for operator consent',
    access: PEER,
    body: reshareConsentBody,
    response: reshareConsentResponse,
  },
} as const satisfies RouteTable;
