/** The routes of a guardian's own list of members, and of their slips. */
import { ADMIN, CASE_OFFICER, type RouteTable } from '@wardkeep/protocol/internal';
import {
  addedMembers,
  memberChange,
  memberIdParam,
  memberListResponse,
  memberView,
  newMembers,
  slipRequest,
  slipView,
} from '../api/member-list.js';

export const ADMIN_MEMBER_LIST_API = {
  memberList: {
    method: 'GET',
    path: '/admin/v1/member-list',
    summary: 'List the people whom this guardian has invited by name, and who is protected',
    access: CASE_OFFICER,
    response: memberListResponse,
  },
  addMembers: {
    method: 'POST',
    path: '/admin/v1/member-list',
    summary: 'Add people to the member list',
    access: ADMIN,
    stepUp: false,
    body: newMembers,
    response: addedMembers,
  },
  memberSlip: {
    method: 'POST',
    path: '/admin/v1/member-list/:memberId/slip',
    summary: "Get a member's open slip, or make one",
    access: ADMIN,
    stepUp: false,
    params: { memberId: memberIdParam },
    body: slipRequest,
    response: slipView,
  },
  changeMember: {
    method: 'PUT',
    path: '/admin/v1/member-list/:memberId',
    summary: "Correct a member's details or confirm her new name, which then needs a new slip",
    access: ADMIN,
    params: { memberId: memberIdParam },
    body: memberChange,
    response: memberView,
  },
  eraseMember: {
    method: 'DELETE',
    path: '/admin/v1/member-list/:memberId',
    summary: "Erase a member's names and number, and revoke her open slip; her backups stay",
    access: ADMIN,
    params: { memberId: memberIdParam },
  },
} as const satisfies RouteTable;
