/** The route behind the link in an owner's yearly mail (docs/protocol/claims.md). */
import { yearlyOffBody, yearlyOffResponse } from '../owner-mail.js';
import { ANYONE } from './access.js';
import type { RouteTable } from './declaration.js';
import { YEARLY_OFF_PATH } from './paths.js';

export const YEARLY_MAIL_API = {
  turnOffYearlyMail: {
    method: 'POST',
    path: YEARLY_OFF_PATH,
    summary: 'Turn off the yearly email to an address',
    access: ANYONE,
    body: yearlyOffBody,
    response: yearlyOffResponse,
  },
} as const satisfies RouteTable;
