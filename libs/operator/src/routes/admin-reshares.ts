/** Admin routes for changing the guardians. */
import { ADMIN, type RouteTable, VIEWER } from '@wardkeep/protocol/internal';
import {
  invitationResponse,
  reshareChoice,
  reshareConsent,
  reshareRequest,
  reshareSettlementRequest,
  resharesResponse,
  reshareView,
} from '../api/reshares.js';

export const ADMIN_RESHARES_API = {
  reshares: {
    method: 'GET',
    path: '/admin/v1/reshares',
    summary: 'List reshares',
    access: VIEWER,
    response: resharesResponse,
  },
  proposeReshare: {
    method: 'POST',
    path: '/admin/v1/reshares',
    summary: 'Propose a reshare',
    access: ADMIN,
    body: reshareRequest,
    status: 201,
    response: reshareView,
  },
  agreeToReshare: {
    method: 'POST',
    path: '/admin/v1/reshares/agree',
    summary: 'Agree to a reshare',
    access: ADMIN,
    body: reshareChoice,
    response: reshareView,
  },
  consentToReshare: {
    method: 'POST',
    path: '/admin/v1/reshares/consent',
    summary: 'Let a reshare continue without missing items',
    access: ADMIN,
    body: reshareConsent,
    response: reshareView,
  },
  settleReshare: {
    method: 'POST',
    path: '/admin/v1/reshares/settle',
    summary: 'Settle a deadlocked reshare',
    access: ADMIN,
    body: reshareSettlementRequest,
    response: reshareView,
  },
  callOffReshare: {
    method: 'POST',
    path: '/admin/v1/reshares/call-off',
    summary: 'Abort a reshare',
    access: ADMIN,
    stepUp: false,
    body: reshareChoice,
    response: reshareView,
  },
  invitation: {
    method: 'GET',
    path: '/admin/v1/invitation',
    summary: 'Get the invitation to join a federation',
    access: VIEWER,
    response: invitationResponse,
  },
  acceptInvitation: {
    method: 'POST',
    path: '/admin/v1/invitation/accept',
    summary: 'Accept the invitation',
    access: ADMIN,
    body: reshareChoice,
    response: invitationResponse,
  },
} as const satisfies RouteTable;
