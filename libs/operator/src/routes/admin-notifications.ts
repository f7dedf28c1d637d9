/** Admin routes for mail, ntfy, the webhook, and the warnings that operators send by hand. */
import { ADMIN, CASE_OFFICER, digestField, type RouteTable, VIEWER } from '@wardkeep/protocol/internal';
import { mailRequest, mailResponse, mailTestRequest, mailTestResponse } from '../api/mail.js';
import { ntfyRequest, ntfyResponse, ownLanguageRequest } from '../api/operator-notifications.js';
import { ownerCallsResponse } from '../api/owner-calls.js';
import { webhookRequest, webhookResponse, webhookSetResponse } from '../api/webhook.js';

export const ADMIN_NOTIFICATIONS_API = {
  ownerCalls: {
    method: 'GET',
    path: '/admin/v1/owner-calls',
    summary: 'List the owners to warn by phone, with a message for each number',
    access: CASE_OFFICER,
    response: ownerCallsResponse,
  },
  finishOwnerCall: {
    method: 'POST',
    path: '/admin/v1/owner-calls/:id/done',
    summary: 'Record that an owner was warned by phone',
    access: CASE_OFFICER,
    params: { id: digestField },
    response: ownerCallsResponse,
  },
  mail: {
    method: 'GET',
    path: '/admin/v1/mail',
    summary: 'Get the mail settings and queues',
    access: ADMIN,
    response: mailResponse,
  },
  setMail: {
    method: 'PUT',
    path: '/admin/v1/mail',
    summary: 'Set the mail server',
    access: ADMIN,
    body: mailRequest,
    response: mailResponse,
  },
  checkMail: {
    method: 'POST',
    path: '/admin/v1/mail/check',
    summary: 'Sign in to the mail server without sending mail',
    access: ADMIN,
    stepUp: false,
    rateBucket: 'login',
  },
  testMail: {
    method: 'POST',
    path: '/admin/v1/mail/test',
    summary: 'Send a test mail',
    access: ADMIN,
    stepUp: false,
    rateBucket: 'login',
    body: mailTestRequest,
    response: mailTestResponse,
  },
  setOwnLanguage: {
    method: 'PUT',
    path: '/admin/v1/me/language',
    summary: 'Set the language of the current operator’s mail',
    access: VIEWER,
    body: ownLanguageRequest,
  },
  ntfy: {
    method: 'GET',
    path: '/admin/v1/ntfy',
    summary: 'Get the ntfy settings and queue',
    access: ADMIN,
    response: ntfyResponse,
  },
  setNtfy: {
    method: 'PUT',
    path: '/admin/v1/ntfy',
    summary: 'Set or remove the ntfy topic',
    access: ADMIN,
    body: ntfyRequest,
    response: ntfyResponse,
  },
  testNtfy: {
    method: 'POST',
    path: '/admin/v1/ntfy/test',
    summary: 'Send a test notification',
    access: ADMIN,
    stepUp: false,
    rateBucket: 'login',
  },
  webhook: {
    method: 'GET',
    path: '/admin/v1/webhook',
    summary: 'Get the webhook settings',
    access: ADMIN,
    response: webhookResponse,
  },
  setWebhook: {
    method: 'PUT',
    path: '/admin/v1/webhook',
    summary: 'Set or remove the webhook',
    access: ADMIN,
    body: webhookRequest,
    response: webhookSetResponse,
  },
  resumeWebhook: {
    method: 'POST',
    path: '/admin/v1/webhook/resume',
    summary: 'Resume delivery to the webhook',
    access: ADMIN,
    stepUp: false,
    response: webhookResponse,
  },
} as const satisfies RouteTable;
