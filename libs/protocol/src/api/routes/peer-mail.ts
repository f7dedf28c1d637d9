/** Peer routes with which guardians avoid sending the same mail twice. */
import { changeNotificationsBody, changeNotificationsResponse, claimMailBody, claimMailResponse } from '../peer.js';
import { rehearsalMailBody, rehearsalMailResponse } from '../rehearsal.js';
import { PEER } from './access.js';
import type { RouteTable } from './declaration.js';

export const PEER_MAIL_API = {
  claimMail: {
    method: 'POST',
    path: '/peer/v1/claim-mail',
    summary: "Get the status of a claimant's mail",
    access: PEER,
    body: claimMailBody,
    response: claimMailResponse,
  },
  changeMail: {
    method: 'POST',
    path: '/peer/v1/notices',
    summary: 'Get the notification status',
    access: PEER,
    body: changeNotificationsBody,
    response: changeNotificationsResponse,
  },
  rehearsalMail: {
    method: 'POST',
    path: '/peer/v1/rehearsal-mail',
    summary: 'Ask if a rehearsal was mailed',
    access: PEER,
    body: rehearsalMailBody,
    response: rehearsalMailResponse,
  },
} as const satisfies RouteTable;
