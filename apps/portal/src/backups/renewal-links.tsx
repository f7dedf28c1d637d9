import { Button, Text } from '@mantine/core';
import type { BackupOverview } from '@wardkeep/client/browser';
import { useId } from 'react';
import { Link } from 'react-router';

/** Items that need a renewal, each with a link to its first step. */
export function RenewalLinks(props: {
  readonly backups: readonly BackupOverview[];
  readonly action: string;
}): React.JSX.Element {
  const id = useId();
  return (
    <ul className="portal-rows">
      {props.backups.map(({ backupId, label }) => (
        <li key={backupId}>
          <Text component="span" id={`${id}${backupId}`}>
            {label}
          </Text>
          <Button
            aria-describedby={`${id}${backupId}`}
            component={Link}
            to={`/backups/${backupId}/change`}
            state={{ place: true }}
          >
            {props.action}
          </Button>
        </li>
      ))}
    </ul>
  );
}
