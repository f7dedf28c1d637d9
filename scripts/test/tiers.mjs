/** The tiers in the order in which they run: `npm test`, then `.ci/run`, then `npm run test:full`. */
export const TIERS = Object.freeze(['quick', 'ci', 'full']);

/** The beginnings of the paths of a folder's specs, given by their names. */
const named = (folder, names) => names.match(/\S+/g).map((name) => `${folder}/${name}.`);
const node = (names) => named('apps/guardian/src', names);
const modules = (names) => named('apps/guardian/src/modules', names);
const e2e = (names) => named('test/e2e', names);
const browser = (names) => named('test/browser', names);

/** The files of each tier, each by the beginning of its path. */
export const LISTED = Object.freeze({
  quick: e2e('quick-start'),
  ci: [
    // Slow unit and integration tests
    'apps/cli/src/reshare/reshare.command.',
    'libs/client/src/claimant/claim/unavailable.',
    'libs/client/src/claimant/recover.',
    'libs/client/src/claimant/recovery/take-over.',
    'libs/client/src/epoch-transition.',
    'libs/client/src/owner/departed-guardians.',
    'libs/client/src/owner/enrol.',
    'libs/client/src/owner/phrase-check.',
    'libs/client/src/stale-device.',
    'libs/protocol/src/encryption/identity/identity-properties.',
    'libs/protocol/src/encryption/memorable/normalize-memorable.',
    'libs/protocol/src/owner/histories.',
    'libs/protocol/src/reshare/ballot-timeouts.',
    'libs/protocol/src/reshare/ballots.',
    'libs/protocol/src/reshare/many-epochs.',
    'libs/protocol/src/reshare/record.',
    'libs/protocol/src/reshare/reshare.',
    'test/browser/web-apps.',
    'test/compatibility/append-only.',
    'test/compatibility/early-exports.',
    'test/compatibility/surface.',
    'test/compatibility/surface/compare-exports.',
    'test/portable/host.',
    'test/reference/reference.',
    'test/repository/dependency-cruiser.',
    'test/repository/lint.',
    'test/repository/resume.',
    'test/repository/runner.',
    'test/vectors/rfc9106.',
    'test/vectors/vultisig.',
    ...node(`
      node/doctor/diagnose-node node/restorable-node node/restore-after-reshare node/restore-node
      node/restore-over-node openapi platform/http/bounds platform/http/http
    `),
    ...modules(`
      auth/logins auth/operators.integration backups/enrolment/commit backups/enrolment/delivery
      backups/enrolment/enrolment-http backups/enrolment/epoch-move backups/enrolment/staging
      backups/retention/succession reshare/late-commit
      repair/health cases/case-tasks claims/bounds claims/epochs claims/evidence/evidence-quota
      backups/storage/quota cases/owner-changes cases/recovered-backup
      claims/former-guardian claims/intake/claim-quota claims/intake/claims claims/intake/practice
      claims/intake/withdrawals claims/owner-bounds claims/retention/erasure claims/retention/plan-erasure
      claims/statement-limits claims/status/missing-backups claims/status/promises claims/voting/votes events/events
      claims/retention/wrong-clock claims/status/kept-versions claims/status/owner-focus
      federation/ceremony/ceremony federation/federation-http federation/instances/duplicate-restore
      federation/invites/invites federation/terms federation/winding-down/winding-down inheritance/claim-progress
      inheritance/added-names inheritance/continued-claims inheritance/death-notices/death-notices inheritance/heirs
      inheritance/heirs-after-release inheritance/heirs-and-owners inheritance/heirs-catch-up
      inheritance/heirs-denial-of-service inheritance/heirs-policies inheritance/heirs-through-recovery
      inheritance/heirs-votes inheritance/joins inheritance/match log/log-admin log/log.service
      monitoring/conditions/federation-conditions monitoring/conditions/node-conditions
      notifications/death-notices notifications/guardian-change notifications/mail/bounce
      notifications/mail/claimant/claimant-mail notifications/mail/mail notifications/mail/mail-code
      notifications/mail/mail-failures notifications/mail/operator-tasks notifications/mail/owner-address
      notifications/mail/claimant/will-mail
      notifications/notifications notifications/push/push notifications/reminders recovery/recovery-http
      recovery/stolen-owner-key release/attempts/attempts release/attempts/evaluations release/attempts/versions
      release/quorum-read release/shares/releases replication/epochs records/records
      replication/replication reshare/backup-states reshare/consensus/coordinator.service reshare/damaged-rows
      federation/portal/portal-monitor.worker inheritance/heirs-claim-intake monitoring/metrics/metrics.integration
      notifications/webhooks/webhook.integration recovery/wills rehearsal/rehearsal release/races release/shares/peer-releases
      records/missed-items records/slow-witness reshare/different-epoch-parts
      reshare/faulty-proposer reshare/last-batch reshare/refusals reshare/reshare.integration seal/seal share-files/share-files
    `),
    // Main flows, rules and samples of crashes
    ...e2e(`
      after-recovery byzantine-releases ceremony cli enrolment inheritance interrupted-enrolment killed-reshare postgresql
      recovery reshare rollback-catch-up secret-leaks signed-invalid-input standing-conditions stolen-phone vetoes votes
    `),
    'test/simulation/scripted-lives.',
    'test/interruptions/sample.',
    // Earlier releases
    'test/compatibility/early-format.e2e.',
    'test/compatibility/early-format.browser.',
    'test/compatibility/later-release.',
    'test/opener/normalisers.',
    'test/opener/releases.',
    'test/compatibility/released.',
    'test/compatibility/upgrade.',
    // Journeys
    ...browser(`
      owner-journeys recovery
    `),
  ],
  full: [
    // The slowest unit and integration tests
    'libs/protocol/src/owner/long-histories.',
    ...modules(`
      auth/internet-listener auth/login-limits seal/key-export
      monitoring/conditions/outages
      notifications/mail/slow-server notifications/queue/rejected-warnings
      inheritance/death-confirmation
      reshare/late-selection reshare/suite-switch
      records/idle-pass
      records/owner-history reshare/histories reshare/incomplete-histories reshare/mismatched-shares reshare/sealed-answers
    `),
    ...node(`node/first-run/first-run`),
    ...e2e(`first-run`),
    ...browser(`first-run`),
    // Only on PostgreSQL
    ...node(`
      modules/replication/processes node/failover node/other-engine node/shared-database
      platform/database/failover platform/database/pgbouncer
    `),
    'test/compatibility/early-format-postgresql.',
    'test/compatibility/released-postgresql.',
    // The upgrade from every other release
    'test/compatibility/upgrade-others.',
    'test/compatibility/switch-without-guardian.',
    // Packaging and deploy files
    ...e2e(`
      archive debian-package deploy documented-install fresh-clone git-install packages proxies runbook
    `),
    // Containers and home servers
    ...e2e('containers startos tunnels umbrel'),
    // Further rules and faults
    ...e2e(`
      access address-change attempts bad-requests byzantine-claim-responses certificate-expiry changes claims-and-reshares
      cli-death-notices-and-continued-claims cli-founding cli-inheritance cli-names cli-notices cli-practice cli-reshare
      cli-system-errors cli-warnings clocks cloned-guardian coordinator-equivocation damaged-data demo disputed-reshare
      evidence full-disk guardian-process guesses-and-reshares harness heirs-restarts hostile identities rehearsal
      interrupted-init interrupted-shares invites key-source life-events killed-claimant killed-restore locked-path log
      many-epochs minimum-receipts monitoring ntfy old-share-files outdated-kits-and-devices partitioned-reshare reload
      wills reshare-failures reshare-freeze restarts restore-during-freeze rollback slow-network stale-former-guardian
      several-backups signed-responses suites theft tls vault-shares wallets warning-address wrong-clock
    `),
    'test/interruptions/every-operation.',
    'test/models/',
    'test/secrecy/',
    ...named('test/portable', 'builds react-native vectors'),
    ...named('test/opener', 'faults live'),
    'test/simulation/owner-lives.',
    'test/simulation/random-lives.',
    // Screens and their states
    ...browser(`
      access admin-tasks admin-unsaved-input claim-states client-federation client-worker death-notices
      internet-admin suite-switch
      round-trips
      case-journeys several-backups whole-life
      will-match enrolment-navigation false-inheritance-claim fedimint-secret fedimint-wallet founding guardian-change heirs heirs-case inbox
      inheritance-policy installed-portal letters life-events links names notifications operator-states owner-states paper-kit copy paste portal-input renewal
      overrides owner-changes protect-states rehearsal reshare restore rollback screens sealed secret-input settings transfer veto-from-mail warnings wrong-clock
    `),
  ],
});

/**
 * Finds the tiers that claim a spec file. An unlisted unit or integration spec is quick; all others must be listed.
 * @param {string} path relative to the root
 * @returns {string[]} exactly one tier, unless the lists are wrong
 */
export function tiersOf(path) {
  const tiers = TIERS.filter((tier) => LISTED[tier].some((beginning) => path.startsWith(beginning)));
  return tiers.length > 0 || /\.(e2e|browser)\.spec\./.test(path) ? tiers : ['quick'];
}
