/** Admin routes for what makes a download or a stored copy count, or stop counting. */
import { ADMIN, type RouteTable } from '@wardkeep/protocol/internal';
import { copiesResponse } from '../api/copies.js';
import {
  acknowledgeVanishedRequest,
  checkDownloadRequest,
  copyBuildingRequest,
  failedDrillRequest,
} from '../api/copy-evidence.js';

/** Withdrawing a copy needs no step-up, because it can only make the answer more cautious. */
export const ADMIN_COPY_EVIDENCE_API = {
  checkDownload: {
    method: 'PUT',
    path: '/admin/v1/share-file/checked',
    summary: 'Count a download that was shown again',
    access: ADMIN,
    stepUp: false,
    body: checkDownloadRequest,
  },
  withdrawDownload: {
    method: 'DELETE',
    path: '/admin/v1/share-file/checked',
    summary: 'Stop counting the download',
    access: ADMIN,
    stepUp: false,
  },
  recordFailedDrill: {
    method: 'POST',
    path: '/admin/v1/copies/failed-drill',
    summary: 'Stop counting the stored copies until a drill passes',
    access: ADMIN,
    stepUp: false,
    body: failedDrillRequest,
    response: copiesResponse,
  },
  setCopyBuilding: {
    method: 'PUT',
    path: '/admin/v1/copies/building',
    summary: 'Say whether the folder for copies is in another building',
    access: ADMIN,
    body: copyBuildingRequest,
    response: copiesResponse,
  },
  acknowledgeVanished: {
    method: 'POST',
    path: '/admin/v1/copies/vanished',
    summary: 'Acknowledge that copies have vanished from the storage',
    access: ADMIN,
    body: acknowledgeVanishedRequest,
    response: copiesResponse,
  },
} as const satisfies RouteTable;
