import type { ShareFilesResponse } from '@wardkeep/operator';

type Setup = ShareFilesResponse['setup'];

/** A step's text is the message `shareFiles.steps.<name>`. */
export interface RestoreStep {
  readonly name:
    | 'server'
    | 'install'
    | 'docker'
    | 'certificate'
    | 'look'
    | 'restore'
    | 'members'
    | 'start'
    | 'proxy'
    | 'status'
    | 'key'
    | 'replace'
    | 'mistake';
  /** Shell commands, or the lines of a file. */
  readonly lines?: readonly string[];
}

const DIR = '/var/lib/wardkeep';
const FILE = 'guardian.wkshare';
const COMPOSE = 'docker compose -f deploy/compose.yaml';

export const ARCHIVE = 'wardkeep.tgz';

/** A test compares these commands with `deploy/runbook.md` and `docs/operations/share-files.md`. */
function onServer(setup: Setup): RestoreStep[] {
  const asNode = 'runuser -u wardkeep -- wardkeep guardian';
  const restore = `${asNode} restore ${DIR}/${FILE} --dir ${DIR}`;
  return [
    { name: 'server' },
    {
      name: 'install',
      lines: [
        `useradd --system --user-group --home-dir ${DIR} --shell /usr/sbin/nologin wardkeep`,
        `install --directory --owner wardkeep --group wardkeep --mode 700 ${DIR}`,
        `npm install --global --ignore-scripts --prefix /opt/wardkeep ./${ARCHIVE}`,
        'ln --symbolic --force /opt/wardkeep/bin/wardkeep /usr/local/bin/wardkeep',
        'cp /opt/wardkeep/lib/node_modules/wardkeep/deploy/wardkeep-guardian.service /etc/systemd/system/',
        'systemctl daemon-reload',
        `install --owner wardkeep --group wardkeep --mode 600 ${FILE} ${DIR}/`,
      ],
    },
    ...(setup.tls === 'node' ? [{ name: 'certificate' } as const] : []),
    { name: 'look', lines: [`${restore} --check`] },
    { name: 'restore', lines: [`${restore} ${setup.options}`] },
    ...membersStep(setup),
    { name: 'start', lines: ['systemctl enable --now wardkeep-guardian', `rm ${DIR}/${FILE}`] },
    ...(setup.tls === 'proxy' ? [{ name: 'proxy' } as const] : []),
    { name: 'status', lines: [`${asNode} status --dir ${DIR}`] },
    { name: 'key', lines: [`${asNode} key-source set passphrase --dir ${DIR}`] },
  ];
}

/** The node must be stopped during a restore, so the restore runs in a separate container. */
function inContainer(setup: Setup): RestoreStep[] {
  const restore = `${COMPOSE} run --rm --volume "$PWD/${FILE}:/${FILE}:ro" --entrypoint wardkeep guardian guardian restore /${FILE}`;
  return [
    { name: 'docker', lines: [`chown 1000 ${FILE}`] },
    { name: 'look', lines: [`${restore} --check`] },
    { name: 'restore', lines: [`${restore} ${setup.options}`] },
    ...membersStep(setup),
    { name: 'start', lines: [`${COMPOSE} up -d`] },
    ...(setup.tls === 'proxy' ? [{ name: 'proxy' } as const] : []),
    { name: 'status', lines: [`${COMPOSE} exec guardian wardkeep guardian status`] },
    { name: 'key', lines: [`${COMPOSE} exec guardian wardkeep guardian key-source set passphrase`] },
  ];
}

const membersStep = ({ members }: Setup): RestoreStep[] =>
  Object.keys(members).length === 0 ? [] : [{ name: 'members', lines: JSON.stringify(members, null, 2).split('\n') }];

/** The steps that restore this guardian on an empty machine, with the same setup. */
export function restoreSteps(setup: Setup): readonly RestoreStep[] {
  return [...(setup.isContainer ? inContainer(setup) : onServer(setup)), { name: 'replace' }, { name: 'mistake' }];
}
