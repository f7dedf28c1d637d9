/** Peer routes that copy and compare statements, backups and records. */
import * as z from 'zod';
import { LIMITS } from '../../limits.js';
import {
  repairSignalBody,
  statementListBody,
  statementListResponse,
  summaryBody,
  summaryResponse,
  versionListBody,
  versionListResponse,
} from '../peer-health.js';
import {
  evidenceCopy,
  evidenceCopyBody,
  recordChanges,
  recordChangesBody,
  recordReports,
  recordReportsBody,
  relatedItems,
  relatedItemsBody,
  signedReport,
} from '../peer-records.js';
import { holdingsBody, holdingsResponse } from '../peer-versions.js';
import {
  deliveryHead,
  deliveryResponse,
  offerBody,
  offerResponse,
  pullBody,
  pullResponse,
  pushBody,
  pushResponse,
  quorumReadBody,
} from '../peer.js';
import { PEER } from './access.js';
import type { RouteTable } from './declaration.js';

export const PEER_REPLICATION_API = {
  offer: {
    method: 'POST',
    path: '/peer/v1/offer',
    summary: 'Offer statement ids',
    access: PEER,
    body: offerBody,
    response: offerResponse,
  },
  push: {
    method: 'POST',
    path: '/peer/v1/push',
    summary: 'Push statements',
    access: PEER,
    body: pushBody,
    // Fits an escaped batch of 1 MiB, or one claim with parcels for fifty guardians.
    bodyLimit: 3 * 1024 * 1024,
    response: pushResponse,
  },
  pull: {
    method: 'POST',
    path: '/peer/v1/pull',
    summary: 'Pull statements after a cursor',
    access: PEER,
    body: pullBody,
    response: pullResponse,
  },
  quorumRead: {
    method: 'POST',
    path: '/peer/v1/bearing',
    summary: 'Read the statements relevant to a release',
    access: PEER,
    body: quorumReadBody,
    response: pullResponse,
  },
  parcel: {
    method: 'POST',
    path: '/peer/v1/parcel',
    summary: 'Deliver a missed enrolment',
    access: PEER,
    body: deliveryHead,
    // Fits the statements and one parcel, escaped inside JSON.
    bodyLimit: 8 * LIMITS.statementBytes,
    payloadLimit: LIMITS.payloadBytes,
    response: deliveryResponse,
  },
  holdings: {
    method: 'POST',
    path: '/peer/v1/holdings',
    summary: 'Ask which versions a guardian holds',
    access: PEER,
    body: holdingsBody,
    response: holdingsResponse,
  },
  healthSummary: {
    method: 'POST',
    path: '/peer/v1/health/summary',
    summary: 'Compare inventory digests',
    access: PEER,
    body: summaryBody,
    response: summaryResponse,
  },
  healthVersions: {
    method: 'POST',
    path: '/peer/v1/health/versions',
    summary: 'List backup versions',
    access: PEER,
    body: versionListBody,
    response: versionListResponse,
  },
  healthStatements: {
    method: 'POST',
    path: '/peer/v1/health/statements',
    summary: 'List statement ids',
    access: PEER,
    body: statementListBody,
    response: statementListResponse,
  },
  repairSignal: {
    method: 'POST',
    path: '/peer/v1/health/repair',
    summary: 'Deliver a repair signal',
    access: PEER,
    body: repairSignalBody,
    response: z.object({}),
  },
  recordChanges: {
    method: 'POST',
    path: '/peer/v1/records/changes',
    summary: 'List record changes',
    access: PEER,
    body: recordChangesBody,
    response: signedReport,
    signedContent: recordChanges,
  },
  recordReports: {
    method: 'POST',
    path: '/peer/v1/records/reports',
    summary: 'Get records',
    access: PEER,
    body: recordReportsBody,
    response: signedReport,
    signedContent: recordReports,
  },
  relatedItems: {
    method: 'POST',
    path: '/peer/v1/records/related',
    summary: 'List related backups',
    access: PEER,
    body: relatedItemsBody,
    response: relatedItems,
  },
  evidenceCopy: {
    method: 'POST',
    path: '/peer/v1/records/evidence',
    summary: 'Get a chunk of an evidence file',
    access: PEER,
    body: evidenceCopyBody,
    response: evidenceCopy,
  },
} as const satisfies RouteTable;
