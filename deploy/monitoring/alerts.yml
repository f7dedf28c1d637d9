# Prometheus alert rules for Wardkeep nodes (docs/operations/monitoring.md). They expect the scrape job "wardkeep".
groups:
  - name: wardkeep-node
    rules:
      - alert: WardkeepNodeDown
        expr: up{job="wardkeep"} == 0
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: The node does not respond
          description: Run "wardkeep guardian doctor" on its machine.

      - alert: WardkeepNotScraped
        expr: absent(up{job="wardkeep"})
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: Prometheus scrapes no Wardkeep node
          description: Name the scrape job "wardkeep", and check its targets.

      - alert: WardkeepNodeNotReady
        expr: wardkeep_ready == 0 unless wardkeep_sealed == 1
        for: 15m
        labels: { severity: critical }
        annotations:
          summary: The node is not ready
          description: Run "wardkeep guardian doctor". The node lacks its database or its peers, or was restored.

      - alert: WardkeepRestarting
        expr: changes(process_start_time_seconds{job="wardkeep"}[1h]) > 3
        labels: { severity: warning }
        annotations:
          summary: The node keeps restarting
          description: Read the node's log, and look for out-of-memory kills in the system log.

      - alert: WardkeepMetricsIncomplete
        expr: min by (job, instance) (wardkeep_collector_success) == 0
        for: 10m
        labels: { severity: critical }
        annotations:
          summary: The node cannot read its own state
          description: Check its database. Other alerts may be missing meanwhile.

      - alert: WardkeepInternalErrors
        expr: sum by (job, instance) (increase(wardkeep_http_requests_total{status="500"}[15m])) > 5
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: Requests fail with internal errors
          description: Search the node's log for "request failed".

      - alert: WardkeepOverloaded
        expr: rate(wardkeep_http_requests_shed_total[5m]) > 0
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: The node is rejecting requests under load
          description: Find the source of the traffic, or give the node more processor time.

  # The node raises a condition only after its cause has lasted, so these rules need no "for".
  # Generated from the source by `npm run docs:reference`.
  - name: wardkeep-conditions
    rules:
      - alert: WardkeepNodeSealed
        expr: wardkeep_condition{condition="node-sealed"} == 1
        labels: { severity: critical }
        annotations:
          summary: This node is sealed
          description: Unseal it in the admin app, or with "wardkeep guardian unseal". Until then it serves no one.

      - alert: WardkeepDatabaseFailure
        expr: wardkeep_condition{condition="database-failure"} == 1
        labels: { severity: critical }
        annotations:
          summary: This node cannot save anything
          description: Free some disk space, or bring the disk or the database server back. If the data is lost, restore the node from its share file.

      - alert: WardkeepQuorumLost
        expr: wardkeep_condition{condition="quorum-lost"} == 1
        labels: { severity: critical }
        annotations:
          summary: Too few guardians are available for a recovery
          description: Check this node's network, then contact the operators of the unavailable guardians. Restore a lost node from its share file.

      - alert: WardkeepBackupsLost
        expr: wardkeep_condition{condition="backups-lost"} == 1
        labels: { severity: critical }
        annotations:
          summary: Some backups are lost
          description: Before any reshare, restore the guardians that lack them from share files that have them. Otherwise the owners must save their secrets again.

      - alert: WardkeepReleasesPaused
        expr: wardkeep_condition{condition="releases-paused"} == 1
        labels: { severity: critical }
        annotations:
          summary: Releases are paused after a restore
          description: Bring back the guardians that kept their data. If there are too few, the paused guardians restart all waits in the admin app, or with "wardkeep guardian restart-all-waits".

      - alert: WardkeepRenewalsLost
        expr: wardkeep_condition{condition="renewals-lost"} == 1
        labels: { severity: critical }
        annotations:
          summary: Older versions of lost backups can be brought back
          description: Restore newer share files if there are any. Otherwise agree in the admin app, or with "wardkeep guardian drop-renewals".

      - alert: WardkeepQuorumAtRisk
        expr: wardkeep_condition{condition="quorum-at-risk"} == 1
        labels: { severity: critical }
        annotations:
          summary: The federation has no guardian to spare
          description: Bring the unavailable guardians back, or replace them in a reshare while a quorum remains.

      - alert: WardkeepDamagedBackups
        expr: wardkeep_condition{condition="damaged-backups"} == 1
        labels: { severity: critical }
        annotations:
          summary: Stored data is damaged
          description: Check the disk. The node repairs what it can from other guardians; a damaged share needs a repair refresh.

      - alert: WardkeepDiskSpace
        expr: wardkeep_condition{condition="disk-space"} == 1
        labels: { severity: critical }
        annotations:
          summary: The disk is nearly full
          description: Free some space or enlarge the disk. When it is full, the node rejects new backups and claims.

      - alert: WardkeepCertificateExpiry
        expr: wardkeep_condition{condition="certificate-expiry"} == 1
        labels: { severity: critical }
        annotations:
          summary: The TLS certificate expires soon or has expired
          description: Renew the certificate, then reload the proxy or the node that serves it. Check why automatic renewal failed.

      - alert: WardkeepEnrolmentStopped
        expr: wardkeep_condition{condition="enrolment-stopped"} == 1
        labels: { severity: warning }
        annotations:
          summary: Nobody can renew a backup, or make one with a spare
          description: Bring the unavailable guardians back. Existing backups are kept.

      - alert: WardkeepPeerDown
        expr: wardkeep_condition{condition="peer-down"} == 1
        labels: { severity: warning }
        annotations:
          summary: Another guardian is unavailable
          description: Contact its operator. If the guardian is gone for good, replace it in a reshare.

      - alert: WardkeepHomeDown
        expr: wardkeep_condition{condition="home-down"} == 1
        labels: { severity: warning }
        annotations:
          summary: The app's home is down
          description: Tell its holder. If it is gone for good, publish the app elsewhere and sign the new home.

      - alert: WardkeepRejectedWarning
        expr: wardkeep_condition{condition="rejected-warning"} == 1
        labels: { severity: warning }
        annotations:
          summary: An owner could not be warned
          description: Open the waiting cases, and contact the owner another way. Tell the other guardians.

      - alert: WardkeepNoSpare
        expr: wardkeep_condition{condition="no-spare"} == 1
        labels: { severity: warning }
        annotations:
          summary: Some new backups have no spare
          description: Bring the unavailable guardians back, or replace them in a reshare. Until then, losing one more guardian can lose these backups.

      - alert: WardkeepUnderReplicatedBackups
        expr: wardkeep_condition{condition="under-replicated-backups"} == 1
        labels: { severity: warning }
        annotations:
          summary: Some backups need a repair
          description: 'If the node offers a repair refresh, agree to it, and ask the other operators to do the same. Otherwise too few guardians hold these backups: restore a share file that has them, or their owners must enrol again.'

      - alert: WardkeepIncompleteRecords
        expr: wardkeep_condition{condition="incomplete-records"} == 1
        labels: { severity: warning }
        annotations:
          summary: Some records are incomplete
          description: The node fetches them from the other guardians. Check that those are available and run the current release.

      - alert: WardkeepStalledReshare
        expr: wardkeep_condition{condition="stalled-reshare"} == 1
        labels: { severity: warning }
        annotations:
          summary: A reshare has stalled
          description: See what the reshare is waiting for. Answer its question, contact the guardians that it names, or abort it.

      - alert: WardkeepCopiesNotCounted
        expr: wardkeep_condition{condition="copies-not-counted"} == 1
        labels: { severity: warning }
        annotations:
          summary: Your copies do not count
          description: A test of your rescue sheet failed, or you have yet to say where the folder for copies is. Open the share files page, which says what to do.

      - alert: WardkeepCopiesFailing
        expr: wardkeep_condition{condition="copies-failing"} == 1
        labels: { severity: warning }
        annotations:
          summary: Copies are not reaching your storage
          description: Open the share files page, which says why. Fix the storage, enter it again after a restore, or replace the rescue sheet after a theft.

      - alert: WardkeepCopiesVanished
        expr: wardkeep_condition{condition="copies-vanished"} == 1
        labels: { severity: warning }
        annotations:
          summary: Copies have vanished from your storage
          description: Your node did not delete or change them. Find out who or what did, such as a clean-up rule or someone with your password. Then confirm that on the share files page.

      - alert: WardkeepExposedStorageKey
        expr: wardkeep_condition{condition="exposed-storage-key"} == 1
        labels: { severity: warning }
        annotations:
          summary: Revoke your storage's keys from before the theft
          description: With them, a thief can delete or replace your copies, and a new account password does not stop him. On your provider's website, delete every old key and app password, and remove rclone from the connected apps. Then give your node a new key.

      - alert: WardkeepSharedStorage
        expr: wardkeep_condition{condition="shared-storage"} == 1
        labels: { severity: warning }
        annotations:
          summary: Another guardian's files are in your storage
          description: Whoever gets into that account can take or delete the files of both. One of you must move to another account. If they are from a former node of yours, ask the other guardians before you delete them.

      - alert: WardkeepStaleShareFile
        expr: wardkeep_condition{condition="stale-share-file"} == 1
        labels: { severity: warning }
        annotations:
          summary: No current share file was downloaded from this node
          description: Download a share file in the admin app, show it to the page again, and keep it in another building. Files written on this machine do not count. If a scheduled one failed, fix its folder.

      - alert: WardkeepUndeliveredNotifications
        expr: wardkeep_condition{condition="undelivered-notifications"} == 1
        labels: { severity: warning }
        annotations:
          summary: Notifications are not being delivered
          description: Read the last error, correct the mail or webhook settings, and send a test email. Owners may be missing warnings.

      - alert: WardkeepBlockingMailProvider
        expr: wardkeep_condition{condition="blocking-mail-provider"} == 1
        labels: { severity: warning }
        annotations:
          summary: Your mail provider can drop warnings to owners
          description: Once an owner unsubscribes from one email or marks it as spam, this provider can drop her warnings without telling your node. Switch to an ordinary mailbox on the Notifications page. Until then, keep email on.

      - alert: WardkeepFireRisk
        expr: wardkeep_condition{condition="fire-risk"} == 1
        labels: { severity: warning }
        annotations:
          summary: Some backups might not survive a fire
          description: Too few guardians report a current copy in another building. Ask those named to open their share files page, and to fix their copies or to download and check a new file.

      - alert: WardkeepNewerShareFiles
        expr: wardkeep_condition{condition="newer-share-files"} == 1
        labels: { severity: warning }
        annotations:
          summary: Files from before your restore may hold more backups
          description: The node keeps them, because they may be newer than the restored file. See them on the Health page, and talk to the other guardians before you delete them.

      - alert: WardkeepOldShareFiles
        expr: wardkeep_condition{condition="old-share-files"} == 1
        labels: { severity: warning }
        annotations:
          summary: Old share files should be deleted
          description: See on the Health page what deleting them would put at risk, then delete them there. Empty the trash of your storage provider too.

      - alert: WardkeepDrillDue
        expr: wardkeep_condition{condition="drill-due"} == 1
        labels: { severity: warning }
        annotations:
          summary: Your rescue sheet is due for its yearly test
          description: Fetch your rescue sheet, sign in to your storage, and scan the sheet in the admin app. It takes five minutes.

      - alert: WardkeepClockSkew
        expr: wardkeep_condition{condition="clock-skew"} == 1
        labels: { severity: warning }
        annotations:
          summary: The guardians' clocks differ
          description: Turn on time synchronisation (NTP) on the machine whose clock is wrong.

      - alert: WardkeepVersionSkew
        expr: wardkeep_condition{condition="version-skew"} == 1
        labels: { severity: warning }
        annotations:
          summary: The guardians run different releases
          description: Upgrade the nodes that run the older release, one at a time.
