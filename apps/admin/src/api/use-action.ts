import { notifications } from '@mantine/notifications';
import { useMutation, type UseMutationResult, useQueryClient } from '@tanstack/react-query';
import type { AdminRoute } from '@wardkeep/protocol/internal';
import { useTranslation } from 'react-i18next';
import type * as z from 'zod';
import { useStepUp } from '../modules/auth/step-up.js';
import { call, type ConsoleCallOptions } from './request.js';

interface ActionOptions<Result> {
  /** Query keys to invalidate, and so refetch, on success. */
  readonly refetch?: readonly string[];
  /** Notification to show on success. */
  readonly done?: string;
  readonly onDone?: (result: Result) => void;
}

/** A mutation on an admin route. If the node requires step-up authentication, prompts for it and retries. */
export function useAction<T extends z.ZodType>(
  route: AdminRoute,
  schema: T,
  { refetch = [], done, onDone }: ActionOptions<z.output<T>> = {},
): UseMutationResult<z.output<T>, Error, Pick<ConsoleCallOptions, 'params' | 'body'>> {
  const queries = useQueryClient();
  const withStepUp = useStepUp();
  const { t } = useTranslation();
  return useMutation({
    mutationFn: (options: Pick<ConsoleCallOptions, 'params' | 'body'>) =>
      withStepUp(() => call(route, schema, options)),
    onSuccess: async (result) => {
      if (done !== undefined)
        notifications.show({ message: done, color: 'ward', closeButtonProps: { 'aria-label': t('common.close') } });
      onDone?.(result);
      await Promise.all(refetch.map((key) => queries.invalidateQueries({ queryKey: [key] })));
    },
  });
}
