# Run with: promtool test rules alerts.test.yml
rule_files: [alerts.yml]
evaluation_interval: 1m

tests:
  - name: a node is down, and a short restart or another job raises nothing
    interval: 1m
    input_series:
      - { series: 'up{job="wardkeep", instance="a"}', values: '1 1 0x9 1x9' }
      - { series: 'up{job="wardkeep", instance="b"}', values: '1 0 0 1x20' }
      - { series: 'up{job="other", instance="c"}', values: '0x20' }
    promql_expr_test:
      - eval_time: 6m
        expr: count by (alertname, instance, severity) (ALERTS{alertstate="firing"})
        exp_samples: []
      - eval_time: 8m
        expr: count by (alertname, instance, severity) (ALERTS{alertstate="firing"})
        exp_samples:
          - { labels: '{alertname="WardkeepNodeDown", instance="a", severity="critical"}', value: 1 }
      - eval_time: 14m
        expr: count by (alertname, instance, severity) (ALERTS{alertstate="firing"})
        exp_samples: []

  - name: no node is scraped
    interval: 1m
    input_series: []
    promql_expr_test:
      - eval_time: 14m
        expr: count by (alertname, instance, severity) (ALERTS{alertstate="firing"})
        exp_samples: []
      - eval_time: 16m
        expr: count by (alertname, instance, severity) (ALERTS{alertstate="firing"})
        exp_samples:
          - { labels: '{alertname="WardkeepNotScraped", severity="warning"}', value: 1 }

  - name: a node is not ready, and a sealed one is left to its own alert
    interval: 1m
    input_series:
      - { series: 'up{job="wardkeep", instance="a"}', values: '1x60' }
      - { series: 'wardkeep_ready{job="wardkeep", instance="a"}', values: '0x20' }
      - { series: 'wardkeep_sealed{job="wardkeep", instance="a"}', values: '0x20' }
      - { series: 'wardkeep_ready{job="wardkeep", instance="b"}', values: '0x20' }
      - { series: 'wardkeep_sealed{job="wardkeep", instance="b"}', values: '1x20' }
    promql_expr_test:
      - eval_time: 14m
        expr: count by (alertname, instance, severity) (ALERTS{alertstate="firing"})
        exp_samples: []
      - eval_time: 16m
        expr: count by (alertname, instance, severity) (ALERTS{alertstate="firing"})
        exp_samples:
          - { labels: '{alertname="WardkeepNodeNotReady", instance="a", severity="critical"}', value: 1 }

  - name: a node restarts four times within an hour
    interval: 1m
    input_series:
      - { series: 'up{job="wardkeep", instance="a"}', values: '1x60' }
      - { series: 'process_start_time_seconds{job="wardkeep", instance="a"}', values: '1x4 2x4 3x4 4x4 5x4' }
    promql_expr_test:
      - eval_time: 18m
        expr: count by (alertname, instance, severity) (ALERTS{alertstate="firing"})
        exp_samples: []
      - eval_time: 22m
        expr: count by (alertname, instance, severity) (ALERTS{alertstate="firing"})
        exp_samples:
          - { labels: '{alertname="WardkeepRestarting", instance="a", severity="warning"}', value: 1 }

  - name: collectors fail, which is one alert
    interval: 1m
    input_series:
      - { series: 'up{job="wardkeep", instance="a"}', values: '1x60' }
      - { series: 'wardkeep_collector_success{job="wardkeep", instance="a", collector="conditions"}', values: '0x20' }
      - { series: 'wardkeep_collector_success{job="wardkeep", instance="a", collector="claims"}', values: '0x20' }
      - { series: 'wardkeep_collector_success{job="wardkeep", instance="a", collector="disk"}', values: '1x20' }
    promql_expr_test:
      - eval_time: 9m
        expr: count by (alertname, instance, severity) (ALERTS{alertstate="firing"})
        exp_samples: []
      - eval_time: 11m
        expr: count by (alertname, instance, severity) (ALERTS{alertstate="firing"})
        exp_samples:
          - { labels: '{alertname="WardkeepMetricsIncomplete", instance="a", severity="critical"}', value: 1 }

  - name: internal errors count, and rejections do not
    interval: 1m
    input_series:
      - { series: 'up{job="wardkeep", instance="a"}', values: '1x60' }
      - { series: 'wardkeep_http_requests_total{job="wardkeep", instance="a", status="500"}', values: '0x10 1+2x20' }
      - { series: 'wardkeep_http_requests_total{job="wardkeep", instance="a", status="503"}', values: '0+50x30' }
    promql_expr_test:
      - eval_time: 12m
        expr: count by (alertname, instance, severity) (ALERTS{alertstate="firing"})
        exp_samples: []
      - eval_time: 25m
        expr: count by (alertname, instance, severity) (ALERTS{alertstate="firing"})
        exp_samples:
          - { labels: '{alertname="WardkeepInternalErrors", instance="a", severity="warning"}', value: 1 }

  - name: lasting overload counts, and a burst does not
    interval: 1m
    input_series:
      - { series: 'up{job="wardkeep", instance="a"}', values: '1x60' }
      - { series: 'wardkeep_http_requests_shed_total{job="wardkeep", instance="a"}', values: '0+60x30' }
      - { series: 'wardkeep_http_requests_shed_total{job="wardkeep", instance="b"}', values: '0 0 900x30' }
    promql_expr_test:
      - eval_time: 10m
        expr: count by (alertname, instance, severity) (ALERTS{alertstate="firing"})
        exp_samples: []
      - eval_time: 20m
        expr: count by (alertname, instance, severity) (ALERTS{alertstate="firing"})
        exp_samples:
          - { labels: '{alertname="WardkeepOverloaded", instance="a", severity="warning"}', value: 1 }

  - name: each condition raises its own alert, and clears it
    interval: 1m
    input_series:
      - { series: 'up{job="wardkeep", instance="a"}', values: '1x60' }
      - { series: 'wardkeep_condition{job="wardkeep", instance="a", condition="node-sealed"}', values: '0 1 0x20' }
      - { series: 'wardkeep_condition{job="wardkeep", instance="a", condition="quorum-lost"}', values: '0x1 1 0x20' }
      - { series: 'wardkeep_condition{job="wardkeep", instance="a", condition="quorum-at-risk"}', values: '0x2 1 0x20' }
      - {
          series: 'wardkeep_condition{job="wardkeep", instance="a", condition="damaged-backups"}',
          values: '0x3 1 0x20',
        }
      - { series: 'wardkeep_condition{job="wardkeep", instance="a", condition="disk-space"}', values: '0x4 1 0x20' }
      - {
          series: 'wardkeep_condition{job="wardkeep", instance="a", condition="certificate-expiry"}',
          values: '0x5 1 0x20',
        }
      - { series: 'wardkeep_condition{job="wardkeep", instance="a", condition="peer-down"}', values: '0x6 1 0x20' }
      - {
          series: 'wardkeep_condition{job="wardkeep", instance="a", condition="under-replicated-backups"}',
          values: '0x7 1 0x20',
        }
      - {
          series: 'wardkeep_condition{job="wardkeep", instance="a", condition="incomplete-records"}',
          values: '0x8 1 0x20',
        }
      - {
          series: 'wardkeep_condition{job="wardkeep", instance="a", condition="stalled-reshare"}',
          values: '0x9 1 0x20',
        }
      - {
          series: 'wardkeep_condition{job="wardkeep", instance="a", condition="stale-share-file"}',
          values: '0x10 1 0x20',
        }
      - {
          series: 'wardkeep_condition{job="wardkeep", instance="a", condition="undelivered-notifications"}',
          values: '0x11 1 0x20',
        }
      - { series: 'wardkeep_condition{job="wardkeep", instance="a", condition="clock-skew"}', values: '0x12 1 0x20' }
      - { series: 'wardkeep_condition{job="wardkeep", instance="a", condition="version-skew"}', values: '0x13 1 0x20' }
    promql_expr_test:
      - eval_time: 0m
        expr: count by (alertname, instance, severity) (ALERTS{alertstate="firing"})
        exp_samples: []
      - eval_time: 1m
        expr: count by (alertname, instance, severity) (ALERTS{alertstate="firing"})
        exp_samples:
          - { labels: '{alertname="WardkeepNodeSealed", instance="a", severity="critical"}', value: 1 }
      - eval_time: 2m
        expr: count by (alertname, instance, severity) (ALERTS{alertstate="firing"})
        exp_samples:
          - { labels: '{alertname="WardkeepQuorumLost", instance="a", severity="critical"}', value: 1 }
      - eval_time: 3m
        expr: count by (alertname, instance, severity) (ALERTS{alertstate="firing"})
        exp_samples:
          - { labels: '{alertname="WardkeepQuorumAtRisk", instance="a", severity="critical"}', value: 1 }
      - eval_time: 4m
        expr: count by (alertname, instance, severity) (ALERTS{alertstate="firing"})
        exp_samples:
          - { labels: '{alertname="WardkeepDamagedBackups", instance="a", severity="critical"}', value: 1 }
      - eval_time: 5m
        expr: count by (alertname, instance, severity) (ALERTS{alertstate="firing"})
        exp_samples:
          - { labels: '{alertname="WardkeepDiskSpace", instance="a", severity="critical"}', value: 1 }
      - eval_time: 6m
        expr: count by (alertname, instance, severity) (ALERTS{alertstate="firing"})
        exp_samples:
          - { labels: '{alertname="WardkeepCertificateExpiry", instance="a", severity="critical"}', value: 1 }
      - eval_time: 7m
        expr: count by (alertname, instance, severity) (ALERTS{alertstate="firing"})
        exp_samples:
          - { labels: '{alertname="WardkeepPeerDown", instance="a", severity="warning"}', value: 1 }
      - eval_time: 8m
        expr: count by (alertname, instance, severity) (ALERTS{alertstate="firing"})
        exp_samples:
          - { labels: '{alertname="WardkeepUnderReplicatedBackups", instance="a", severity="warning"}', value: 1 }
      - eval_time: 9m
        expr: count by (alertname, instance, severity) (ALERTS{alertstate="firing"})
        exp_samples:
          - { labels: '{alertname="WardkeepIncompleteRecords", instance="a", severity="warning"}', value: 1 }
      - eval_time: 10m
        expr: count by (alertname, instance, severity) (ALERTS{alertstate="firing"})
        exp_samples:
          - { labels: '{alertname="WardkeepStalledReshare", instance="a", severity="warning"}', value: 1 }
      - eval_time: 11m
        expr: count by (alertname, instance, severity) (ALERTS{alertstate="firing"})
        exp_samples:
          - { labels: '{alertname="WardkeepStaleShareFile", instance="a", severity="warning"}', value: 1 }
      - eval_time: 12m
        expr: count by (alertname, instance, severity) (ALERTS{alertstate="firing"})
        exp_samples:
          - { labels: '{alertname="WardkeepUndeliveredNotifications", instance="a", severity="warning"}', value: 1 }
      - eval_time: 13m
        expr: count by (alertname, instance, severity) (ALERTS{alertstate="firing"})
        exp_samples:
          - { labels: '{alertname="WardkeepClockSkew", instance="a", severity="warning"}', value: 1 }
      - eval_time: 14m
        expr: count by (alertname, instance, severity) (ALERTS{alertstate="firing"})
        exp_samples:
          - { labels: '{alertname="WardkeepVersionSkew", instance="a", severity="warning"}', value: 1 }
      - eval_time: 20m
        expr: count by (alertname, instance, severity) (ALERTS{alertstate="firing"})
        exp_samples: []

  - name: database-failure is raised
    interval: 1m
    input_series:
      - { series: 'wardkeep_condition{job="wardkeep", instance="a", condition="database-failure"}', values: '0 1' }
    promql_expr_test:
      - eval_time: 1m
        expr: count by (alertname, instance, severity) (ALERTS{alertstate="firing"})
        exp_samples:
          - { labels: '{alertname="WardkeepDatabaseFailure", instance="a", severity="critical"}', value: 1 }

  - name: releases-paused is raised
    interval: 1m
    input_series:
      - { series: 'wardkeep_condition{job="wardkeep", instance="a", condition="releases-paused"}', values: '0 1' }
    promql_expr_test:
      - eval_time: 1m
        expr: count by (alertname, instance, severity) (ALERTS{alertstate="firing"})
        exp_samples:
          - { labels: '{alertname="WardkeepReleasesPaused", instance="a", severity="critical"}', value: 1 }

  - name: copies-failing is raised
    interval: 1m
    input_series:
      - { series: 'wardkeep_condition{job="wardkeep", instance="a", condition="copies-failing"}', values: '0 1' }
    promql_expr_test:
      - eval_time: 1m
        expr: count by (alertname, instance, severity) (ALERTS{alertstate="firing"})
        exp_samples:
          - { labels: '{alertname="WardkeepCopiesFailing", instance="a", severity="warning"}', value: 1 }

  - name: drill-due is raised
    interval: 1m
    input_series:
      - { series: 'wardkeep_condition{job="wardkeep", instance="a", condition="drill-due"}', values: '0 1' }
    promql_expr_test:
      - eval_time: 1m
        expr: count by (alertname, instance, severity) (ALERTS{alertstate="firing"})
        exp_samples:
          - { labels: '{alertname="WardkeepDrillDue", instance="a", severity="warning"}', value: 1 }

  - name: renewals-lost is raised
    interval: 1m
    input_series:
      - { series: 'wardkeep_condition{job="wardkeep", instance="a", condition="renewals-lost"}', values: '0 1' }
    promql_expr_test:
      - eval_time: 1m
        expr: count by (alertname, instance, severity) (ALERTS{alertstate="firing"})
        exp_samples:
          - { labels: '{alertname="WardkeepRenewalsLost", instance="a", severity="critical"}', value: 1 }

  - name: backups-lost is raised
    interval: 1m
    input_series:
      - { series: 'wardkeep_condition{job="wardkeep", instance="a", condition="backups-lost"}', values: '0 1' }
    promql_expr_test:
      - eval_time: 1m
        expr: count by (alertname, instance, severity) (ALERTS{alertstate="firing"})
        exp_samples:
          - { labels: '{alertname="WardkeepBackupsLost", instance="a", severity="critical"}', value: 1 }

  - name: enrolment-stopped is raised
    interval: 1m
    input_series:
      - { series: 'wardkeep_condition{job="wardkeep", instance="a", condition="enrolment-stopped"}', values: '0 1' }
    promql_expr_test:
      - eval_time: 1m
        expr: count by (alertname, instance, severity) (ALERTS{alertstate="firing"})
        exp_samples:
          - { labels: '{alertname="WardkeepEnrolmentStopped", instance="a", severity="warning"}', value: 1 }

  - name: no-spare is raised
    interval: 1m
    input_series:
      - { series: 'wardkeep_condition{job="wardkeep", instance="a", condition="no-spare"}', values: '0 1' }
    promql_expr_test:
      - eval_time: 1m
        expr: count by (alertname, instance, severity) (ALERTS{alertstate="firing"})
        exp_samples:
          - { labels: '{alertname="WardkeepNoSpare", instance="a", severity="warning"}', value: 1 }

  - name: copies-not-counted is raised
    interval: 1m
    input_series:
      - { series: 'wardkeep_condition{job="wardkeep", instance="a", condition="copies-not-counted"}', values: '0 1' }
    promql_expr_test:
      - eval_time: 1m
        expr: count by (alertname, instance, severity) (ALERTS{alertstate="firing"})
        exp_samples:
          - { labels: '{alertname="WardkeepCopiesNotCounted", instance="a", severity="warning"}', value: 1 }

  - name: copies-vanished is raised
    interval: 1m
    input_series:
      - { series: 'wardkeep_condition{job="wardkeep", instance="a", condition="copies-vanished"}', values: '0 1' }
    promql_expr_test:
      - eval_time: 1m
        expr: count by (alertname, instance, severity) (ALERTS{alertstate="firing"})
        exp_samples:
          - { labels: '{alertname="WardkeepCopiesVanished", instance="a", severity="warning"}', value: 1 }

  - name: exposed-storage-key is raised
    interval: 1m
    input_series:
      - { series: 'wardkeep_condition{job="wardkeep", instance="a", condition="exposed-storage-key"}', values: '0 1' }
    promql_expr_test:
      - eval_time: 1m
        expr: count by (alertname, instance, severity) (ALERTS{alertstate="firing"})
        exp_samples:
          - { labels: '{alertname="WardkeepExposedStorageKey", instance="a", severity="warning"}', value: 1 }

  - name: shared-storage is raised
    interval: 1m
    input_series:
      - { series: 'wardkeep_condition{job="wardkeep", instance="a", condition="shared-storage"}', values: '0 1' }
    promql_expr_test:
      - eval_time: 1m
        expr: count by (alertname, instance, severity) (ALERTS{alertstate="firing"})
        exp_samples:
          - { labels: '{alertname="WardkeepSharedStorage", instance="a", severity="warning"}', value: 1 }

  - name: newer-share-files is raised
    interval: 1m
    input_series:
      - { series: 'wardkeep_condition{job="wardkeep", instance="a", condition="newer-share-files"}', values: '0 1' }
    promql_expr_test:
      - eval_time: 1m
        expr: count by (alertname, instance, severity) (ALERTS{alertstate="firing"})
        exp_samples:
          - { labels: '{alertname="WardkeepNewerShareFiles", instance="a", severity="warning"}', value: 1 }

  - name: old-share-files is raised
    interval: 1m
    input_series:
      - { series: 'wardkeep_condition{job="wardkeep", instance="a", condition="old-share-files"}', values: '0 1' }
    promql_expr_test:
      - eval_time: 1m
        expr: count by (alertname, instance, severity) (ALERTS{alertstate="firing"})
        exp_samples:
          - { labels: '{alertname="WardkeepOldShareFiles", instance="a", severity="warning"}', value: 1 }

  - name: fire-risk is raised
    interval: 1m
    input_series:
      - { series: 'wardkeep_condition{job="wardkeep", instance="a", condition="fire-risk"}', values: '0 1' }
    promql_expr_test:
      - eval_time: 1m
        expr: count by (alertname, instance, severity) (ALERTS{alertstate="firing"})
        exp_samples:
          - { labels: '{alertname="WardkeepFireRisk", instance="a", severity="warning"}', value: 1 }

  - name: blocking-mail-provider is raised
    interval: 1m
    input_series:
      - {
          series: 'wardkeep_condition{job="wardkeep", instance="a", condition="blocking-mail-provider"}',
          values: '0 1',
        }
    promql_expr_test:
      - eval_time: 1m
        expr: count by (alertname, instance, severity) (ALERTS{alertstate="firing"})
        exp_samples:
          - { labels: '{alertname="WardkeepBlockingMailProvider", instance="a", severity="warning"}', value: 1 }

  - name: rejected-warning is raised
    interval: 1m
    input_series:
      - { series: 'wardkeep_condition{job="wardkeep", instance="a", condition="rejected-warning"}', values: '0 1' }
    promql_expr_test:
      - eval_time: 1m
        expr: count by (alertname, instance, severity) (ALERTS{alertstate="firing"})
        exp_samples:
          - { labels: '{alertname="WardkeepRejectedWarning", instance="a", severity="warning"}', value: 1 }

  - name: home-down is raised
    interval: 1m
    input_series:
      - { series: 'wardkeep_condition{job="wardkeep", instance="a", condition="home-down"}', values: '0 1' }
    promql_expr_test:
      - eval_time: 1m
        expr: count by (alertname, instance, severity) (ALERTS{alertstate="firing"})
        exp_samples:
          - { labels: '{alertname="WardkeepHomeDown", instance="a", severity="warning"}', value: 1 }
