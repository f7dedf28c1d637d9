/** Whose slips the page of slips shows. The history entry holds that, so a reload goes on where it stopped. */
import { useLocation, useNavigate } from 'react-router';
import * as z from 'zod';

const slipChoice = z.object({
  memberIds: z.array(z.string()),
  /** Lines of the pasted list that could not be read. */
  leftOut: z.int(),
  /** Which bundle of a long list, from 0. */
  page: z.int().min(0).default(0),
});

export function useShowSlips(): (choice: z.input<typeof slipChoice>) => void {
  const navigate = useNavigate();
  return (state) => void navigate('/members/slips', { state });
}

export const useSlipChoice = (): z.infer<typeof slipChoice> | null =>
  slipChoice.safeParse(useLocation().state).data ?? null;
