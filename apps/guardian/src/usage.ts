/** The help of `wardkeep-guardian`. */
export const USAGE = `usage: wardkeep-guardian COMMAND --dir DIR [options]
       wardkeep-guardian --version

Runs and maintains a Wardkeep guardian node.

Commands:
  start       run the node; in an empty DIR, create one to set up in a browser
  setup-code  print a new setup code of the running node, and the address to open
  init        create a node in DIR from options, and print its database and setup code
  migrate     apply pending database migrations and exit
  doctor      check the node, running or not, and print the findings as JSON
  backup      write a share file, a backup of this guardian's keys and data
  restore     restore a guardian from a share file into DIR

Options of every command:
  --dir DIR             the node's data folder
  -h, --help            print this help

Options of init, and of restore into a new folder:
  --name NAME           the guardian's name (restore takes it from the share file)
  --url URL             the URL at which clients and other guardians reach the node
  --contact TEXT        how owners can contact the guardian (default: the URL)
  --public-host HOST    address of the public listener (default: 127.0.0.1)
  --public-port PORT    port of the public listener (default: the URL's port; 8420 behind a proxy)
  --admin-host HOST     address of the admin listener (default: 127.0.0.1)
  --admin-port PORT     port of the admin listener (default: 8421; any free port for a loopback URL)
  --tls-cert FILE       PEM certificate chain; requires --tls-key
  --tls-key FILE        PEM private key, unencrypted
  --behind-proxy        a reverse proxy terminates TLS; trust its X-Forwarded-For header
  --log-level LEVEL     silent, fatal, error, warn, info (default), debug or trace
  --root-key FILE       init only: copy this root key, to add a process to an existing guardian

Options of start:
  --public-port PORT    override the port in node.json
  --admin-port PORT     override the port in node.json
  --metrics-port PORT   serve Prometheus metrics on this port, on loopback unless node.json names a host

Options of backup:
  --out FILE_OR_FOLDER  where to write the share file; an existing file is never overwritten

Options of restore:
  --file FILE           the share file
  --check               verify the file without restoring it
  --sheet               standard input holds a rescue sheet instead of a passphrase
  --keep-accounts       with --sheet, leave the file's operator accounts enabled
  --replace NAME        confirm overwriting the guardian NAME in DIR, even if data would be lost

backup and restore read the passphrase from standard input, as one line of text. Empty input means no encryption.

Environment:
  WARDKEEP_DIR          default for --dir
  DATABASE_URL          PostgreSQL connection URL; without it, the node uses a SQLite file in DIR
  WARDKEEP_PORTAL_APP   folder of the built guardian's page
  WARDKEEP_ADMIN_APP    folder of the built admin app

Environment of start, from an empty DIR until the setup in the browser is finished:
  WARDKEEP_DOMAIN              public URL https://DOMAIN and admin app at https://admin.DOMAIN, behind a proxy
  WARDKEEP_PUBLIC_URL          the public URL, instead of the domain's
  WARDKEEP_INTERNET_ADMIN_URL  the admin app's URL, instead of the domain's
  WARDKEEP_BIND                address of the listeners on ports 8420 to 8422 (default: 127.0.0.1)
  WARDKEEP_TRUSTED_PROXIES     addresses or networks of the proxies, separated by commas
  WARDKEEP_SHARE_FILES_DIR     folder in which a restore looks for share files
  WARDKEEP_SETUP_CODE_FILE     file with the first operator's setup code
`;
