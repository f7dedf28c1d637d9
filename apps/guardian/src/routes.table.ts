/** Every route of a guardian. Loaded only by tests and by the first request for the OpenAPI document. */
import * as api from '@wardkeep/protocol/internal';
import { z } from 'zod';

/** A success response that is not plain JSON, or that needs an explanation. */
export interface DescribedResponse {
  readonly description: string;
  /** Media types, with the schema of the JSON that they contain, if any. Omitted for an empty response. */
  readonly content?: Readonly<Record<string, z.ZodType | null>>;
  /** Another status that has the same body. */
  readonly alsoWithStatus?: number;
}

const EMPTY = { description: 'Success, without a body.' };
const EMPTY_OBJECT = z.object({});
const LIVENESS = z.object({ status: z.literal('live') });
const READINESS = {
  description: 'The readiness checks. The status is 503 if any of them fails.',
  content: {
    [api.JSON_TYPE]: z.object({ status: z.enum(['ready', 'unready']), checks: z.record(z.string(), z.boolean()) }),
  },
  alsoWithStatus: 503,
};
const URLS = z.object({ urls: api.urlsRequest.shape.urls });
const CREATED_OPERATOR = z.object(api.newOperator.pick({ name: true, role: true }).shape);
const PORTAL: z.ZodType<api.PortalResponse> = z.object({
  digest: z.string(),
  files: z.array(z.object({ path: z.string(), sha256: z.string() })),
});
const OPENAPI = z.looseObject({ openapi: z.string() });
const EVENT_STREAM = {
  description: 'Server-sent events. The schema describes the JSON in each `data` field.',
  content: { 'text/event-stream': api.adminEvent },
};
const LOG_EXPORT = {
  description: 'The checkpoint, then every leaf that it covers. The schema describes one line.',
  content: { 'application/x-ndjson': api.logExportLine },
};
const EVIDENCE_FILE = {
  description: 'The decrypted file, as an attachment.',
  content: Object.fromEntries(api.openedEvidence.shape.mediaType.options.map((type) => [type, null])),
};
const SHARE_FILE = {
  description: 'The share file, streamed as an attachment. Its name and header are in `wardkeep-share-file`.',
  content: { 'application/octet-stream': null },
};
const EMERGENCY_PAGE = {
  description: 'A self-contained HTML page, as an attachment.',
  content: { 'application/octet-stream': null },
};
const TEXT_FILE = { ...EMERGENCY_PAGE, description: 'A text file in UTF-8, as an attachment.' };
const RELEASE_HEAD = api.releaseResponse.omit({ payload: true });
const RELEASE = {
  description: 'The sealed parts. With `withPayload`, a frame: this JSON, a line feed, then the encrypted payload.',
  content: { [api.JSON_TYPE]: RELEASE_HEAD, [api.FRAME_TYPE]: RELEASE_HEAD },
};
const signedReportOf = (content: z.ZodType): z.ZodType => api.signedReport.extend({ content });

type Row = readonly [route: string, response: z.ZodType | DescribedResponse, summary: string];

/**
 * A route is `METHOD path | listener | caller`. Rows are added by hand, so that every route's access rule gets reviewed; a test
 * compares them with the running node. After a change, run `npm run docs:reference`.
 */
export const ROUTE_TABLE: readonly Row[] = [
  [
    'POST /admin/v1/admission-codes | admin | case-officer',
    api.admissionCodeResponse,
    'Create a one-time admission code',
  ],
  ['GET /admin/v1/audit | admin | viewer', api.auditResponse, 'List audit log entries'],
  ['GET /admin/v1/backup-health | admin | viewer', api.backupHealthResponse, 'Get the health of stored backups'],
  ['POST /admin/v1/backup-health/automatic | admin | admin', api.backupHealthResponse, 'Configure automatic repair'],
  ['POST /admin/v1/backup-health/repair | admin | admin', api.backupHealthResponse, 'Start a repair'],
  ['POST /admin/v1/backup-health/scrub | admin | admin', api.backupHealthResponse, 'Start an integrity check'],
  ['GET /admin/v1/card | admin | viewer', api.cardResponse, 'Get the guardian card'],
  ['POST /admin/v1/card/check | admin | admin', api.cardCheckResponse, 'Test the address on a card'],
  ['GET /admin/v1/cases | admin | viewer', api.casesResponse, 'List cases'],
  ['GET /admin/v1/cases/:claimId | admin | viewer', api.caseView, 'Get a case'],
  ['POST /admin/v1/cases/:claimId/admission | admin | case-officer', api.caseView, 'Admit a claim'],
  ['PUT /admin/v1/cases/:claimId/assignee | admin | case-officer', EMPTY, 'Assign a case to an operator'],
  ['POST /admin/v1/cases/:claimId/bounce | admin | case-officer', api.caseView, 'Record that mail to an owner bounced'],
  ['POST /admin/v1/cases/:claimId/death-confirmation | admin | case-officer', api.caseView, 'Confirm a death later'],
  ['GET /admin/v1/cases/:claimId/evidence/:digest | admin | viewer', api.openedEvidence, 'Get an evidence file'],
  ['GET /admin/v1/cases/:claimId/evidence/:digest/file | admin | viewer', EVIDENCE_FILE, 'Download an evidence file'],
  ['POST /admin/v1/cases/:claimId/hold | admin | case-officer', api.caseView, 'Delay a release by two weeks'],
  ['POST /admin/v1/cases/:claimId/match | admin | case-officer', api.caseView, 'Match backups and heirs'],
  ['POST /admin/v1/cases/:claimId/name-confirmation | admin | case-officer', api.caseView, 'Confirm a further name'],
  ['POST /admin/v1/cases/:claimId/notes | admin | case-officer', EMPTY, 'Add a note to a case'],
  ['DELETE /admin/v1/cases/:claimId/notes/:noteId | admin | case-officer', EMPTY, 'Delete a note'],
  ['POST /admin/v1/cases/:claimId/override | admin | case-officer', api.caseView, 'Vote to override an owner key'],
  ['POST /admin/v1/cases/:claimId/unlock | admin | case-officer', api.unlockResponse, 'Vote to allow more guesses'],
  ['POST /admin/v1/cases/:claimId/vote | admin | case-officer', api.caseView, 'Approve or reject a claim'],
  ['POST /admin/v1/cases/:claimId/will-match | admin | case-officer', api.caseView, 'Match a will to its owner'],
  ['GET /admin/v1/checklists | admin | viewer', api.checklistsResponse, 'List the verification checklists'],
  ['GET /admin/v1/conditions | admin | viewer', api.conditionsResponse, 'List the health conditions'],
  ['GET /admin/v1/death-notices | admin | viewer', api.deathNoticesResponse, 'List death notices'],
  ['POST /admin/v1/death-notices | admin | case-officer', api.deathNoticeResponse, 'Record a death notice'],
  ['GET /admin/v1/events | admin | viewer', EVENT_STREAM, 'Stream change events'],
  ['GET /admin/v1/federation | admin | viewer', api.federationStatus, 'Get the federation status'],
  ['POST /admin/v1/federation/abandon | admin | admin', api.proposalView, 'Abandon a founding proposal'],
  ['GET /admin/v1/federation/history | admin | viewer', api.configHistoryResponse, 'List the configs of all epochs'],
  ['GET /admin/v1/federation/proposal | admin | viewer', api.proposalsResponse, 'List founding proposals'],
  ['POST /admin/v1/federation/propose | admin | admin', api.proposalView, 'Propose a federation'],
  ['POST /admin/v1/federation/sign | admin | admin', api.proposalView, 'Sign a founding proposal'],
  ['GET /admin/v1/federation/terms | admin | viewer', api.termsResponse, 'List proposed names and policies'],
  ['POST /admin/v1/federation/terms | admin | admin', api.termsResponse, 'Propose or sign a name and policies'],
  ['POST /admin/v1/federation/urls | admin | admin', URLS, 'Announce new URLs for this node'],
  ['POST /admin/v1/federation/wind-down | admin | admin', api.windingDownView, 'Declare a wind-down'],
  ['GET /admin/v1/first-run | admin | viewer', api.firstRunResponse, 'Get the progress of the first run'],
  ['PUT /admin/v1/first-run | admin | admin', EMPTY, 'Record the progress of the first run'],
  ['GET /admin/v1/invitation | admin | viewer', api.invitationResponse, 'Get the invitation to join a federation'],
  ['POST /admin/v1/invitation/accept | admin | admin', api.invitationResponse, 'Accept the invitation'],
  ['GET /admin/v1/invites | admin | viewer', api.invitesResponse, 'List invites for owners'],
  ['POST /admin/v1/invites | admin | admin', api.createdInvite, 'Create an invite; its code is returned only once'],
  ['POST /admin/v1/invites/:id/revoke | admin | admin', api.inviteView, 'Revoke an invite'],
  ['GET /admin/v1/key-source | admin | admin', api.keySourceView, 'Get the protection of the root key'],
  ['POST /admin/v1/key-source | admin | admin', api.keySourceResponse, 'Change the protection of the root key'],
  ['POST /admin/v1/key-source/cancel | admin | admin', api.keySourceView, 'Cancel a key source change'],
  ['POST /admin/v1/key-source/verify | admin | admin', api.keySourceView, 'Confirm a new key source'],
  ['GET /admin/v1/log | admin | viewer', api.logResponse, 'List statement log entries'],
  ['GET /admin/v1/log/checkpoint | admin | viewer', api.checkpointResponse, 'Get the signed log checkpoint'],
  ['GET /admin/v1/log/equivocations | admin | viewer', api.equivocationsResponse, 'List proven equivocations'],
  ['GET /admin/v1/log/export | admin | viewer', LOG_EXPORT, 'Export the statement log'],
  ['POST /admin/v1/login | admin | anyone', api.loginResponse, 'Log in with a password'],
  ['POST /admin/v1/login/passkey | admin | anyone', api.loginResponse, 'Log in with a passkey'],
  ['POST /admin/v1/login/passkey/options | admin | anyone', api.webauthnOptions, 'Start a passkey login'],
  ['GET /admin/v1/logins | admin | viewer', api.loginsResponse, 'List login sessions'],
  ['DELETE /admin/v1/logins/:id | admin | viewer', EMPTY, 'Revoke a login session'],
  ['POST /admin/v1/logout | admin | viewer', EMPTY, 'Log out'],
  ['GET /admin/v1/mail | admin | admin', api.mailResponse, 'Get the mail settings and queues'],
  ['PUT /admin/v1/mail | admin | admin', api.mailResponse, 'Set the mail server'],
  ['POST /admin/v1/mail/check | admin | admin', EMPTY, 'Sign in to the mail server without sending mail'],
  ['POST /admin/v1/mail/test | admin | admin', api.mailTestResponse, 'Send a test mail'],
  ['GET /admin/v1/me | admin | viewer', api.meResponse, 'Get the current operator'],
  ['PUT /admin/v1/me/language | admin | viewer', EMPTY, 'Set the language of the current operator’s mail'],
  ['PUT /admin/v1/me/mail | admin | viewer', EMPTY, 'Set the current operator’s mail address'],
  ['PUT /admin/v1/me/password | admin | viewer', EMPTY, 'Change the current operator’s password'],
  ['GET /admin/v1/members | admin | viewer', api.membersResponse, 'Get storage statistics'],
  ['PUT /admin/v1/node | admin | admin', api.cardResponse, 'Set the guardian card'],
  ['POST /admin/v1/node/claim-instance | admin | admin', api.claimInstanceResponse, 'Activate a restored node'],
  ['GET /admin/v1/ntfy | admin | admin', api.ntfyResponse, 'Get the ntfy settings and queue'],
  ['PUT /admin/v1/ntfy | admin | admin', api.ntfyResponse, 'Set or remove the ntfy topic'],
  ['POST /admin/v1/ntfy/test | admin | admin', EMPTY, 'Send a test notification'],
  ['GET /admin/v1/officers | admin | viewer', api.officersResponse, 'List operators who can take cases'],
  ['GET /admin/v1/operators | admin | admin', api.operatorsResponse, 'List operators'],
  ['POST /admin/v1/operators | console | console', CREATED_OPERATOR, 'Create an operator'],
  ['POST /admin/v1/operators/:name/disable | admin | admin', EMPTY, 'Disable an operator'],
  ['GET /admin/v1/operators/:name/passkeys | admin | admin', api.passkeysResponse, 'List an operator’s passkeys'],
  ['POST /admin/v1/operators/:name/reset | console | console', EMPTY, 'Reset an operator’s password'],
  ['POST /admin/v1/operators/:name/role | admin | admin', EMPTY, 'Change an operator’s role'],
  ['GET /admin/v1/passkeys | admin | viewer', api.passkeysResponse, 'List the current operator’s passkeys'],
  ['POST /admin/v1/passkeys | admin | viewer', api.passkeyView, 'Register a passkey'],
  ['DELETE /admin/v1/passkeys/:id | admin | viewer', EMPTY, 'Remove a passkey'],
  ['POST /admin/v1/passkeys/options | admin | viewer', api.webauthnOptions, 'Start a passkey registration'],
  ['POST /admin/v1/practice | admin | admin', api.practiceResponse, 'Open a practice claim'],
  ['GET /admin/v1/reshares | admin | viewer', api.resharesResponse, 'List reshares'],
  ['POST /admin/v1/reshares | admin | admin', api.reshareView, 'Propose a reshare'],
  ['POST /admin/v1/reshares/agree | admin | admin', api.reshareView, 'Agree to a reshare'],
  ['POST /admin/v1/reshares/call-off | admin | admin', api.reshareView, 'Abort a reshare'],
  ['POST /admin/v1/reshares/consent | admin | admin', api.reshareView, 'Let a reshare continue without missing items'],
  ['POST /admin/v1/reshares/settle | admin | admin', api.reshareView, 'Settle a deadlocked reshare'],
  ['GET /admin/v1/seal | admin | anyone', api.sealStatus, 'Get the seal status'],
  ['POST /admin/v1/seal | admin | admin', EMPTY, 'Seal the node'],
  ['GET /admin/v1/setup | admin | anyone', api.setupResponse, 'Get the first-time setup status'],
  ['POST /admin/v1/setup | admin | anyone', api.setupCompletedResponse, 'Create the first administrator'],
  ['POST /admin/v1/setup/code | console | console', api.setupCodeResponse, 'Create a setup code'],
  ['POST /admin/v1/setup/passkey | admin | anyone', api.loginResponse, 'Register a passkey with a setup code'],
  ['POST /admin/v1/setup/passkey/options | admin | anyone', api.webauthnOptions, 'Start a registration with a code'],
  ['DELETE /admin/v1/setup/restore | admin | anyone', EMPTY, 'Cancel a restore'],
  ['GET /admin/v1/setup/restore | admin | anyone', api.restoreStatus, 'Get the progress of a restore'],
  ['POST /admin/v1/setup/restore | admin | anyone', api.restoreStartedResponse, 'Start restoring a fresh node'],
  ['PUT /admin/v1/setup/restore | admin | anyone', api.restoreStatus, 'Upload the next piece of a share file'],
  ['GET /admin/v1/setup/restore/choices | admin | anyone', api.restoreChoices, 'List the share files on this machine'],
  ['POST /admin/v1/setup/restore/code | admin | admin', api.setupCodeResponse, 'Create a setup code for a restore'],
  ['GET /admin/v1/share-file | admin | viewer', api.shareFilesResponse, 'Get the share file status and schedule'],
  ['POST /admin/v1/share-file | admin | admin', SHARE_FILE, 'Create and download a share file'],
  ['GET /admin/v1/share-file/emergency-page | admin | viewer', EMERGENCY_PAGE, 'Download the emergency page'],
  ['PUT /admin/v1/share-file/last | console | console', EMPTY, 'Record a share file that a command wrote'],
  ['GET /admin/v1/share-file/opener | admin | viewer', TEXT_FILE, 'Download the Python opener'],
  ['PUT /admin/v1/share-file/schedule | admin | admin', api.shareFilesResponse, 'Schedule share files'],
  ['GET /admin/v1/share-file/specification | admin | viewer', TEXT_FILE, 'Download the specification of share files'],
  ['POST /admin/v1/step-up | admin | viewer', api.stepUpResponse, 'Re-authenticate for sensitive actions'],
  ['POST /admin/v1/step-up/options | admin | viewer', api.webauthnOptions, 'Start a passkey re-authentication'],
  ['POST /admin/v1/unseal | admin | anyone', api.sealStatus, 'Unseal the node'],
  ['GET /admin/v1/webhook | admin | admin', api.webhookResponse, 'Get the webhook settings'],
  ['PUT /admin/v1/webhook | admin | admin', api.webhookSetResponse, 'Set or remove the webhook'],
  ['POST /admin/v1/webhook/resume | admin | admin', api.webhookResponse, 'Resume delivery to the webhook'],
  ['POST /ceremony/v1/preflight | public | anyone', api.preflightResponse, 'Check connectivity to proposed guardians'],
  ['POST /ceremony/v1/proposal | public | anyone', api.ceremonyResponse, 'Deliver a founding proposal'],
  ['POST /ceremony/v1/reshare/invitation | public | anyone', api.peerInvitationResponse, 'Invite a new guardian'],
  ['POST /ceremony/v1/reshare/seat | public | anyone', api.nextEpochKeysResponse, 'Get a new guardian’s keys'],
  ['POST /ceremony/v1/signatures | public | anyone', api.ceremonyResponse, 'Exchange signatures on a config'],
  ['GET /health/live | every | anyone', LIVENESS, 'Check that the process is running'],
  ['GET /health/ready | every | anyone', READINESS, 'Check that the node is ready'],
  ['GET /openapi.json | every | anyone', OPENAPI, 'Get this document'],
  ['POST /peer/v1/bearing | public | peer (header)', api.pullResponse, 'Read the statements relevant to a release'],
  ['POST /peer/v1/claim-mail | public | peer (header)', api.claimMailResponse, "Get the status of a claimant's mail"],
  ['POST /peer/v1/health/repair | public | peer (header)', EMPTY_OBJECT, 'Deliver a repair signal'],
  ['POST /peer/v1/health/statements | public | peer (header)', api.statementListResponse, 'List statement ids'],
  ['POST /peer/v1/health/summary | public | peer (header)', api.summaryResponse, 'Compare inventory digests'],
  ['POST /peer/v1/health/versions | public | peer (header)', api.versionListResponse, 'List backup versions'],
  ['GET /peer/v1/hello | public | peer (statement)', api.helloResponse, 'Get the node’s card, version and time'],
  ['POST /peer/v1/holdings | public | peer (header)', api.holdingsResponse, 'Ask which versions a guardian holds'],
  ['POST /peer/v1/notices | public | peer (header)', api.changeNotificationsResponse, 'Get the notification status'],
  ['POST /peer/v1/offer | public | peer (header)', api.offerResponse, 'Offer statement ids'],
  ['POST /peer/v1/parcel | public | peer (header)', api.deliveryResponse, 'Deliver a missed enrolment'],
  ['POST /peer/v1/pull | public | peer (header)', api.pullResponse, 'Pull statements after a cursor'],
  ['POST /peer/v1/push | public | peer (header)', api.pushResponse, 'Push statements'],
  ['POST /peer/v1/records/changes | public | peer (header)', signedReportOf(api.recordChanges), 'List record changes'],
  ['POST /peer/v1/records/evidence | public | peer (header)', api.evidenceCopy, 'Get a chunk of an evidence file'],
  ['POST /peer/v1/records/related | public | peer (header)', api.relatedItems, 'List related backups'],
  ['POST /peer/v1/records/reports | public | peer (header)', signedReportOf(api.recordReports), 'Get records'],
  ['POST /peer/v1/rehearsal-mail | public | peer (header)', api.rehearsalMailResponse, 'Ask if a rehearsal was mailed'],
  ['POST /peer/v1/reshare/answer | public | peer (header)', api.sealedAnswerResponse, 'Get a complaint’s answer'],
  ['POST /peer/v1/reshare/backups | public | peer (header)', api.backupCopiesResponse, 'Get backups without parts'],
  ['POST /peer/v1/reshare/consent | public | peer (header)', api.reshareConsentResponse, 'Ask for operator consent'],
  ['POST /peer/v1/reshare/content | public | peer (header)', api.reshareContentResponse, 'Get a text by its digest'],
  ['POST /peer/v1/reshare/histories | public | peer (header)', api.historiesResponse, 'Get records (older releases)'],
  ['POST /peer/v1/reshare/parts | public | peer (header)', api.resharePartsResponse, 'Count finished batches'],
  ['POST /peer/v1/reshare/payload | public | peer (header)', api.payloadPieceResponse, 'Get a chunk of a payload'],
  ['POST /peer/v1/reshare/people | public | peer (header)', api.namedPeopleResponse, 'Get sealed identities'],
  ['POST /peer/v1/reshare/seat | public | peer (header)', api.nextEpochKeysResponse, 'Get next-epoch keys'],
  ['POST /v1/attempts/evaluate | public | claimant (statement)', api.evaluateResponse, 'Evaluate a counted guess'],
  ['POST /v1/attempts/ticket | public | claimant (statement)', api.ticketResponse, 'Count a guess and issue a ticket'],
  ['POST /v1/claims | public | anyone', api.openClaimResponse, 'Open a claim'],
  ['POST /v1/claims/evidence | public | anyone', api.evidenceResponse, 'Upload an encrypted evidence file'],
  ['POST /v1/claims/evidence-list | public | claimant (statement)', api.nameEvidenceResponse, 'Declare evidence files'],
  ['POST /v1/claims/query | public | claimant (statement)', api.claimQueryResponse, 'Get the status of a claim'],
  ['POST /v1/enrolments/commit | public | owner (statement)', api.commitResponse, 'Commit a staged backup version'],
  ['POST /v1/enrolments/stage | public | invited (statement)', api.stageResponse, 'Stage a backup version'],
  ['GET /v1/federation | public | anyone', api.federationResponse, 'Get the membership and guardian URLs'],
  ['POST /v1/federation/currency | public | anyone', api.freshnessProofResponse, 'Get a freshness proof'],
  ['POST /v1/federation/kem-keys | public | anyone', api.kemKeysResponse, "Get guardians' X-Wing keys by digest"],
  ['POST /v1/owner/check-up | public | owner (statement)', api.checkUpResponse, 'Prove possession and list claims'],
  ['GET /v1/portal | public | anyone', PORTAL, 'Get the digests of the portal’s files'],
  ['GET /v1/push-key | public | anyone', api.pushKeyResponse, 'Get the Web Push public key'],
  ['POST /v1/rehearsals/evaluate | public | owner (statement)', api.evaluateResponse, 'Evaluate a counted rehearsal'],
  ['POST /v1/rehearsals/query | public | owner (statement)', api.rehearsalQueryResponse, 'Read the rehearsal counter'],
  ['POST /v1/rehearsals/ticket | public | owner (statement)', api.ticketResponse, 'Count a rehearsal'],
  ['POST /v1/releases | public | claimant (statement)', RELEASE, 'Release this guardian’s parts'],
  ['POST /v1/statements | public | anyone', api.submitStatementsResponse, 'Submit signed statements'],
];

export const ROUTES: readonly string[] = ROUTE_TABLE.map(([route]) => route);
