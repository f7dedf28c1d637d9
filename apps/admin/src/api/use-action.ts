import { notifications } from '@mantine/notifications';
import { useMutation, type UseMutationResult, useQueryClient } from '@tanstack/react-query';
import type { AdminRequest, AdminResponse, AdminRoute } from '@wardkeep/operator';
import { useTranslation } from 'react-i18next';
import { useStepUp } from '../modules/auth/step-up.js';
import { callUntyped, type UntypedRequest } from './request.js';

interface ActionOptions<Result> {
  /** Query keys to invalidate, and so refetch, on success. */
  readonly refetch?: readonly string[];
  /** Notification to show on success. */
  readonly done?: string | ((result: Result) => string);
  readonly onDone?: (result: Result) => void;
}

/** A mutation on an admin route. If the node requires step-up authentication, prompts for it and retries. */
export function useAction<Name extends AdminRoute>(
  route: Name,
  options?: ActionOptions<AdminResponse<Name>>,
): UseMutationResult<AdminResponse<Name>, Error, AdminRequest<Name>> {
  const { refetch = [], done, onDone } = options ?? {};
  const queries = useQueryClient();
  const withStepUp = useStepUp();
  const { t } = useTranslation();
  return useMutation({
    mutationFn: (request: AdminRequest<Name>) => withStepUp(() => callUntyped(route, request as UntypedRequest)),
    onSuccess: async (result) => {
      const message = typeof done === 'function' ? done(result) : done;
      if (message !== undefined)
        notifications.show({ message, color: 'ward', closeButtonProps: { 'aria-label': t('common.close') } });
      onDone?.(result);
      await Promise.all(refetch.map((key) => queries.invalidateQueries({ queryKey: [key] })));
    },
  });
}
