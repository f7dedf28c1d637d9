import type { BackupHealthResponse, ReplicationView } from '@wardkeep/operator';
import { formatTime } from '../terminal/time.js';

const UNKNOWN: Readonly<Record<ReplicationView['unknown'][number]['cause'], string>> = {
  unreachable: 'it did not respond',
  refused: 'it rejected the request or is in another epoch',
  invalid: 'its response was invalid',
};

const backups = (count: number): string => `${String(count)} ${count === 1 ? 'backup' : 'backups'}`;

/** Backups by number of healthy holders, the last scrub, and what to do. */
export function healthLines({
  scrub,
  damaged,
  incompleteRecords,
  replication,
  uncompared,
  repair,
}: BackupHealthResponse): string[] {
  return [
    ...(replication === null
      ? ['Backups have not been compared with the other guardians yet: wardkeep guardian scrub']
      : replicationLines(replication)),
    ...(replication === null || uncompared === 0
      ? []
      : [`Made or renewed since, and not compared yet: ${backups(uncompared)}.`]),
    ...(scrub === null ? [] : [scrubLine(scrub)]),
    ...(damaged.backups === 0 ? [] : [`Damaged on this node and not repaired yet: ${backups(damaged.backups)}.`]),
    ...(damaged.evidence === 0
      ? []
      : [`Damaged evidence files that no peer has supplied yet: ${String(damaged.evidence)}.`]),
    ...(incompleteRecords === 0
      ? []
      : [
          `Incomplete records: ${String(incompleteRecords)}. This node releases nothing for them until peers supply the rest.`,
        ]),
    ...repairLines(repair),
  ];
}

function replicationLines(view: ReplicationView): string[] {
  const { comparedAt, guardians, recoverThreshold, byHolders, unknown, lacking, unrepairable } = view;
  return [
    `Backups by healthy holders, as of ${formatTime(comparedAt)}:${byHolders.length === 0 ? ' none' : ''}`,
    ...byHolders.map((row) => `  ${String(row.holders)} of ${String(guardians)}: ${backups(row.backups)}`),
    ...unknown.map(({ index, cause }) => `Guardian ${String(index)} is not counted: ${UNKNOWN[cause]}.`),
    ...lacking.map((row) => `Guardian ${String(row.index)} lacks ${backups(row.backups)}.`),
    ...(unrepairable === 0
      ? []
      : [
          `No refresh can repair ${backups(unrepairable)} with fewer than ${String(recoverThreshold)} healthy holders. Restore a share file that has them, or their owners must enrol again.`,
        ]),
  ];
}

function scrubLine({ finishedAt, checked, total, found }: NonNullable<BackupHealthResponse['scrub']>): string {
  return finishedAt === null
    ? `Scrub in progress: ${String(checked)} of ${String(total)} checked, ${String(found)} found damaged.`
    : `Last scrub ${formatTime(finishedAt)}: ${String(checked)} checked, ${String(found)} found damaged.`;
}

/** The state of the proposed refresh; nothing while none is needed. */
export function repairLines({
  stage,
  automaticAt,
  waitingFor,
  agreedBy,
  problem,
}: BackupHealthResponse['repair']): string[] {
  switch (stage) {
    case 'none':
      return agreedBy.length === 0
        ? []
        : [
            `Waiting for your consent to a refresh: guardian ${agreedBy.join(', ')}. This node has found no missing share yet: wardkeep guardian scrub`,
          ];
    case 'proposed':
      return [
        'A refresh would restore the missing shares. To agree: wardkeep guardian repair',
        ...(automaticAt === null ? [] : [`This guardian agrees automatically at ${formatTime(automaticAt)}.`]),
      ];
    case 'agreed':
      return [
        waitingFor.length === 0
          ? 'All guardians have agreed to a refresh. It starts automatically: wardkeep reshare show'
          : `This guardian has agreed to a refresh. It starts when these have too: guardian ${waitingFor.join(', ')}.`,
        ...(problem === null ? [] : [`The last attempt to start it failed with ${problem}; the node tries again.`]),
      ];
    case 'running':
      return ['A reshare is in progress: wardkeep reshare show'];
    case 'failed':
      return ['The refresh was aborted (wardkeep reshare show). To try again: wardkeep guardian repair'];
    case 'ineffective':
      return [
        'The last refresh did not restore these shares: check the disk and log of that guardian. To try again: wardkeep guardian repair',
      ];
  }
}
