import { Stack } from '@mantine/core';
import { type ReactNode, useState } from 'react';

/** A closed section, for help and rare options. Nothing that bears on a decision belongs in one. */
export function Fold(props: {
  readonly label: string;
  readonly isOpen?: boolean;
  readonly children: ReactNode;
}): React.JSX.Element {
  const [isOpenAtFirst] = useState(props.isOpen);
  return (
    <details className="ward-details" open={isOpenAtFirst}>
      <summary>{props.label}</summary>
      <Stack gap="sm">{props.children}</Stack>
    </details>
  );
}
