/** Schemas that are now reached through the message that contains them. */
import * as z from 'zod';
import { casesResponse } from '../api/admin/cases.js';
import { configView, federationStatus } from '../api/admin/federation.js';
import { adminEvent, logResponse } from '../api/admin/log.js';
import { newOperator, operatorsResponse, passkeyRegistration } from '../api/admin/operators.js';
import { pushBody } from '../api/peer.js';
import { claimQueryResponse, evidenceHead } from '../api/public.js';
import { health, manifest, policy } from '../statements/backups.js';

/** @deprecated Use `manifest.shape.header`. */
export const manifestHeader = manifest.shape.header;
/** @deprecated Use `manifest.shape.header.shape.paths.shape.recovery.unwrap()`. */
export const pathHeader = manifest.shape.header.shape.paths.shape.recovery.unwrap();
/** @deprecated Use `policy.shape.paths.shape.recovery.unwrap()`. */
export const pathPolicy = policy.shape.paths.shape.recovery.unwrap();
/** @deprecated Use `health.shape.backups.element.shape.paths.element`. */
export const heldPath = health.shape.backups.element.shape.paths.element;
/** @deprecated Use `claimQueryResponse.shape.backups.element`. */
export const claimedBackup = claimQueryResponse.shape.backups.element;
/** @deprecated Use `pushBody.shape.statements.element`. */
export const carriedStatement = pushBody.shape.statements.element;
/** @deprecated Use `evidenceHead`. */
export const peerEvidenceBody = evidenceHead;
/** @deprecated Use `casesResponse.shape.cases.element`. */
export const caseSummary = casesResponse.shape.cases.element;
/** @deprecated Use `configView.shape.guardians.element`. */
export const guardianView = configView.shape.guardians.element;
/** @deprecated Use `federationStatus.shape.peers.element`. */
export const peerView = federationStatus.shape.peers.element;
/** @deprecated Use `federationStatus.shape.node.shape.portal`. */
export const portalStanding = federationStatus.shape.node.shape.portal;
/** @deprecated Use `newOperator.shape.password`. */
export const operatorPassword = newOperator.shape.password;
/** @deprecated Use `operatorsResponse.shape.operators.element`. */
export const operatorView = operatorsResponse.shape.operators.element;
/** @deprecated Use `passkeyRegistration.shape.response`. */
export const webauthnResponse = passkeyRegistration.shape.response;
/** @deprecated Use `logResponse.shape.entries.element`. */
export const logEntry = logResponse.shape.entries.element;
/** @deprecated Use `adminEvent.shape.kind.options`. */
export const ADMIN_EVENT_KINDS = adminEvent.shape.kind.options;
/** @deprecated Use `portalFiles` for the list of files. */
export const portalAnswer = z.object({
  digest: z.string(),
  files: z.array(z.object({ path: z.string(), sha256: z.string() })),
});
