/** Peer routes with which guardians avoid sending the same mail twice. */
import { peerYearlyOffBody, sentMailBody, sentMailResponse, yearlyOffResponse } from '../owner-mail.js';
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
  sentMail: {
    method: 'POST',
    path: '/peer/v1/sent-mail',
    summary: 'Ask if a notification was mailed',
    access: PEER,
    body: sentMailBody,
    response: sentMailResponse,
  },
  shareYearlyOff: {
    method: 'POST',
    path: '/peer/v1/yearly-mail/off',
    summary: 'Report that an owner wants no yearly mail',
    access: PEER,
    body: peerYearlyOffBody,
    response: yearlyOffResponse,
  },
} as const satisfies RouteTable;
