import { Button, Text } from '@mantine/core';
import type { BackupOverview } from '@wardkeep/client/browser';
import { useId } from 'react';
import { Link } from 'react-router';

/** A row's button: its text, the item's page that it opens, and the place on that page. */
interface ItemLink {
  readonly action: string;
  readonly page: 'change' | 'delete';
  readonly place: true | 'withoutHeirs';
}

/** Items, each with a link to one of its pages. */
export function ItemLinks(props: {
  readonly backups: readonly BackupOverview[];
  readonly linkOf: (backup: BackupOverview) => ItemLink;
}): React.JSX.Element {
  const id = useId();
  return (
    <ul className="portal-rows">
      {props.backups.map((backup) => {
        const { backupId, label } = backup;
        const { action, page, place } = props.linkOf(backup);
        return (
          <li key={backupId}>
            <Text component="span" id={`${id}${backupId}`}>
              {label}
            </Text>
            <Button
              aria-describedby={`${id}${backupId}`}
              component={Link}
              to={`/backups/${backupId}/${page}`}
              state={{ place }}
            >
              {action}
            </Button>
          </li>
        );
      })}
    </ul>
  );
}

/** Items that need a renewal, each with a link to its first step. */
export function RenewalLinks({
  backups,
  action,
}: {
  readonly backups: readonly BackupOverview[];
  readonly action: string;
}): React.JSX.Element {
  return <ItemLinks backups={backups} linkOf={() => ({ action, page: 'change', place: true })} />;
}
