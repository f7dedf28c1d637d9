/**
 * A `fedimint-cli` with the habits of the real one that matter to a search: a balance is zero until `wait-complete`, a database
 * never learns of others' payments, a silent federation means no end, and the help prints the secret.
 * `test/fedimint/find.fedimint.spec.ts` runs the same cases against the real program.
 *
 * Files beside it are the federation. One named after a secret holds that wallet's count of 1,024-msat notes, or `silent`.
 * `commands` and `options` replace the lines of a mint's help, as in another release.
 */
export const FAKE_FEDIMINT_CLI = `#!/bin/sh
here=$(dirname "$0")
db=$FM_CLIENT_DIR
echo "$*" >> "$here/calls"
case "$*" in
  --help) echo "[env: FM_FEDERATION_SECRET_HEX=$FM_FEDERATION_SECRET_HEX]" ;;
  restore*)
    if grep -qs "$3" "$here/dead"; then echo '{ "error": "no config from '"$3"'" }'; exit 1; fi
    if [ -e "$db/notes" ]; then echo '{ "error": "already initialized" }'; exit 1; fi
    echo 0 > "$db/notes"
    cp "$here/$FM_FEDERATION_SECRET_HEX" "$db/pending" 2> /dev/null
    if grep -qs silent "$db/pending"; then exec sleep 100; fi
    echo null ;;
  'dev wait-complete')
    if [ -e "$db/refund" ]; then exec sleep 100; fi
    if [ -e "$db/pending" ]; then mv "$db/pending" "$db/notes"; fi
    echo null ;;
  module) cat "$here/modules" ;;
  'module mint --help' | 'module mintv2 --help')
    echo 'Commands:'
    cat "$here/commands" 2> /dev/null || printf '  spend  Prepare notes\\n  send   Send ECash\\n' ;;
  'module mint spend --help' | 'module mintv2 send --help')
    echo 'Options:'
    cat "$here/options" 2> /dev/null || printf '      --allow-overpay\\n      --include-invite  Embed\\n' ;;
  info) echo '{ "total_amount_msat":' $((1024 * $(cat "$db/notes"))) '}' ;;
  'module mintv2 count') echo '{ "10":' $(cat "$db/notes") '}' ;;
  'module mint spend'*) echo 0 > "$db/notes"; touch "$db/refund"; echo '{ "notes": "AAAA" }' ;;
  *) echo 'error: unrecognized subcommand' >&2; exit 2 ;;
esac
`;
