/** Admin routes for share files and the tools that open them. */
import { shareFileNote, shareFileRequest, shareFilesResponse, shareScheduleRequest } from '../admin/share-files.js';
import { ADMIN, CONSOLE, VIEWER } from './access.js';
import type { RouteTable } from './declaration.js';

export const ADMIN_SHARE_FILES_API = {
  shareFiles: {
    method: 'GET',
    path: '/admin/v1/share-file',
    summary: 'Get the share file status and schedule',
    access: VIEWER,
    response: shareFilesResponse,
  },
  makeShareFile: {
    method: 'POST',
    path: '/admin/v1/share-file',
    summary: 'Create and download a share file',
    access: ADMIN,
    rateBucket: 'unseal',
    body: shareFileRequest,
    mediaTypes: ['application/octet-stream'],
    responseNote: 'The share file, streamed as an attachment. Its name and header are in `wardkeep-share-file`.',
  },
  recordShareFile: {
    method: 'PUT',
    path: '/admin/v1/share-file/last',
    summary: 'Record a share file that a command wrote',
    access: CONSOLE,
    body: shareFileNote,
  },
  scheduleShareFiles: {
    method: 'PUT',
    path: '/admin/v1/share-file/schedule',
    summary: 'Schedule share files',
    access: ADMIN,
    body: shareScheduleRequest,
    response: shareFilesResponse,
  },
  emergencyPage: {
    method: 'GET',
    path: '/admin/v1/share-file/emergency-page',
    summary: 'Download the emergency page',
    access: VIEWER,
    mediaTypes: ['application/octet-stream'],
    responseNote: 'A self-contained HTML page, as an attachment.',
  },
  opener: {
    method: 'GET',
    path: '/admin/v1/share-file/opener',
    summary: 'Download the Python opener',
    access: VIEWER,
    mediaTypes: ['application/octet-stream'],
    responseNote: 'A text file in UTF-8, as an attachment.',
  },
  openingSpecification: {
    method: 'GET',
    path: '/admin/v1/share-file/specification',
    summary: 'Download the specification of share files',
    access: VIEWER,
    mediaTypes: ['application/octet-stream'],
    responseNote: 'A text file in UTF-8, as an attachment.',
  },
} as const satisfies RouteTable;
