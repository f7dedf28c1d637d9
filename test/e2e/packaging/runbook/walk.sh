#!/usr/bin/env bash
# walk.sh FOLDER: runs FOLDER/*.root.sh as root and FOLDER/*.wardkeep.sh as that user, in order. It has to be started in mount and
# process namespaces of its own: what the steps change lies in layers that end with it, and so does whatever they have started.
set -euo pipefail
shopt -s nullglob
cd "$1"
export PATH="$1/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"

layers=$(mktemp -d)
mount -t tmpfs none "$layers"
for place in /etc /opt /usr/local/bin /var/lib; do
  layer="$layers/$(basename "$place")"
  mkdir -p "$layer/changed" "$layer/work"
  mount -t overlay none -o "lowerdir=$place,upperdir=$layer/changed,workdir=$layer/work" "$place"
done
umount --lazy "$layers"

for step in *.root.sh *.wardkeep.sh; do echo "$step"; done | sort | while read -r step; do
  case "$step" in
    *.root.sh) env --unset=TMPDIR bash -euo pipefail "$step" < /dev/null ;;
    *) runuser -u wardkeep -- env -i HOME=/var/lib/wardkeep PATH=/usr/local/bin:/usr/bin:/bin bash -euo pipefail "$1/$step" < /dev/null ;;
  esac
done
