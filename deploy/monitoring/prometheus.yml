# Scrapes a node on this machine whose node.json has "metrics": { "port": 8423 } (docs/operations/monitoring.md).
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files:
  - alerts.yml

# Prometheus only evaluates the rules. Alertmanager delivers the alerts.
alerting:
  alertmanagers:
    - static_configs:
        - targets: ['127.0.0.1:9093']

scrape_configs:
  # The rules and the dashboard expect this name.
  - job_name: wardkeep
    static_configs:
      - targets: ['127.0.0.1:8423']
