/** Keeps a list and its answers for the life of the tab, because a phone may reload the page while she looks something up. */
import { useSessionStorage } from '@mantine/hooks';
import { CYRILLIC_LANGUAGES } from '@wardkeep/protocol/internal';
import { useMemo } from 'react';
import * as z from 'zod';
import { COLUMN_ROLES } from './columns.js';
import type { ListAnswers } from './read-list.js';

const listDraft = z.object({
  text: z.string(),
  answers: z.object({
    roles: z.array(z.enum(COLUMN_ROLES).nullable()).optional(),
    order: z.enum(['day-first', 'month-first']).optional(),
    years: z.record(z.string(), z.string()).optional(),
    country: z.string().optional(),
    cyrillicLanguage: z.enum(CYRILLIC_LANGUAGES).optional(),
  }),
});

export interface ListDraft {
  readonly text: string;
  readonly answers: ListAnswers;
}

export function useListDraft(): readonly [ListDraft | null, (draft: ListDraft | null) => void] {
  const [stored, store] = useSessionStorage<unknown>({
    key: 'wardkeep-member-list',
    defaultValue: null,
    getInitialValueInEffect: false,
  });
  return [useMemo(() => listDraft.safeParse(stored).data ?? null, [stored]), store];
}
