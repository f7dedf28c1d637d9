import { Stack } from '@mantine/core';
import { type ReactNode, useState } from 'react';

interface FoldedProps {
  readonly title: string;
  /** Opens the section, for example to show an error in it. It stays open afterwards. */
  readonly mustShow?: boolean;
  readonly children: ReactNode;
}

/** Options that most owners leave at their defaults. */
export function Folded({ title, mustShow = false, children }: FoldedProps): React.JSX.Element {
  const [isOpen, setOpen] = useState(false);
  if (mustShow && !isOpen) setOpen(true);
  return (
    <details className="ward-details" open={isOpen} onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>{title}</summary>
      <Stack gap="md">{children}</Stack>
    </details>
  );
}
