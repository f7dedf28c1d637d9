import { Button, Group, Text } from '@mantine/core';
import { type ReactNode, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';

const ROWS_PER_PAGE = 50;

interface PagerProps {
  /** From 0. */
  readonly page: number;
  readonly size: number;
  readonly total: number;
  readonly onChange: (page: number) => void;
}

/** Shows nothing while one page holds everything. */
export function Pager({ page, size, total, onChange }: PagerProps): React.JSX.Element | null {
  const { t } = useTranslation();
  const last = Math.min((page + 1) * size, total);
  return total <= size ? null : (
    <Group gap="sm" justify="space-between">
      <Button size="sm" variant="default" disabled={page === 0} onClick={() => onChange(page - 1)}>
        {t('memberList.previous')}
      </Button>
      <Text size="sm" aria-live="polite">
        {t('memberList.range', { first: page * size + 1, last, total })}
      </Text>
      <Button size="sm" variant="default" disabled={last === total} onClick={() => onChange(page + 1)}>
        {t('memberList.next')}
      </Button>
    </Group>
  );
}

/** Renders a long list a page at a time, which a phone can lay out at once. */
export function Paged<Item>(props: {
  readonly items: readonly Item[];
  readonly children: (shown: readonly Item[]) => ReactNode;
}): React.JSX.Element {
  const { items } = props;
  const top = useRef<HTMLDivElement>(null);
  const [wanted, setWanted] = useState(0);
  const page = Math.max(0, Math.min(wanted, Math.ceil(items.length / ROWS_PER_PAGE) - 1));
  const turn = (next: number): void => {
    setWanted(next);
    top.current?.scrollIntoView();
  };
  return (
    <>
      <div ref={top}>{props.children(items.slice(page * ROWS_PER_PAGE, (page + 1) * ROWS_PER_PAGE))}</div>
      <Pager page={page} size={ROWS_PER_PAGE} total={items.length} onChange={turn} />
    </>
  );
}
