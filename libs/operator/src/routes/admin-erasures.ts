/** The routes with which guardians erase closed versions, or give an owner more room for them. */
import { ADMIN, type RouteTable, VIEWER } from '@wardkeep/protocol/internal';
import { allowancesResponse, raiseAllowanceRequest } from '../api/allowances.js';
import { erasuresQuery, erasuresResponse, signErasureRequest, signErasureResponse } from '../api/erasures.js';

export const ADMIN_ERASURES_API = {
  erasures: {
    method: 'GET',
    path: '/admin/v1/erasures',
    summary: 'List closed versions, who asked to erase them, and what keeps them',
    access: VIEWER,
    query: erasuresQuery,
    response: erasuresResponse,
  },
  signErasure: {
    method: 'POST',
    path: '/admin/v1/erasures',
    summary: "Agree to erase an item's closed versions, after meeting its owner",
    access: ADMIN,
    body: signErasureRequest,
    response: signErasureResponse,
  },
  allowances: {
    method: 'GET',
    path: '/admin/v1/allowances',
    summary: 'List the owners who have no room to renew',
    access: VIEWER,
    response: allowancesResponse,
  },
  raiseAllowance: {
    method: 'POST',
    path: '/admin/v1/allowances',
    summary: "Raise an owner's quota on this node",
    access: ADMIN,
    body: raiseAllowanceRequest,
    response: allowancesResponse,
  },
} as const satisfies RouteTable;
