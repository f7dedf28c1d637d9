#!/usr/bin/env bash
# In a DebianMachine: starts the ACME server pebble, which validates names on ports 80 and 443, and makes login shells trust it.
set -euo pipefail
mkdir /srv/pebble
cd /srv/pebble
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=pebble -addext subjectAltName=IP:127.0.0.1 \
  -keyout api.key -out api.pem
cat > config.json << 'END'
{ "pebble": { "listenAddress": "127.0.0.1:14000", "managementListenAddress": "127.0.0.1:15000",
  "certificate": "/srv/pebble/api.pem", "privateKey": "/srv/pebble/api.key", "httpPort": 80, "tlsPort": 443 } }
END
systemd-run --unit pebble --setenv PEBBLE_VA_NOSLEEP=1 --setenv PEBBLE_WFE_NONCEREJECT=0 pebble -config /srv/pebble/config.json
curl --silent --show-error --fail --retry 60 --retry-delay 1 --retry-connrefused --cacert api.pem --output root.pem https://127.0.0.1:15000/roots/0
echo 'export CURL_CA_BUNDLE=/srv/pebble/root.pem NODE_EXTRA_CA_CERTS=/srv/pebble/root.pem' > /etc/profile.d/pebble.sh
