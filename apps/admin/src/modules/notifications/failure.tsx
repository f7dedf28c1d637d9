import { Alert } from '@mantine/core';
import { Icon } from '@wardkeep/ui';

interface FailureProps {
  readonly color: string;
  readonly title: string;
  /** The server's error text. */
  readonly error: string;
}

export function Failure({ color, title, error }: FailureProps): React.JSX.Element {
  return (
    <Alert color={color} icon={<Icon name="warning" />} title={title}>
      <span className="ward-mono" translate="no" style={{ overflowWrap: 'anywhere' }}>
        {error}
      </span>
    </Alert>
  );
}
