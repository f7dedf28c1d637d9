import { isPassingCode } from '@wardkeep/client/internal';

const ADMISSION_ADVICE =
  'To go on without waiting, ask a guardian for an admission code, save it in a file, and add: --admission-code FILE';

/**
 * Advice for a failure whose reason the guardians gave. The usual advice on such a code is for a node's operator.
 *
 * @param retry - the guardians' wait as a sentence, without its full stop
 */
export function findReasonAdvice(
  code: string,
  { guardians, reason = code, acceptsAdmissionCode }: Readonly<Record<string, unknown>>,
  retry: string | null,
): readonly string[] | null {
  if (guardians === undefined || typeof reason !== 'string' || reason === 'TOO_FEW_GUARDIANS') return null;
  if (!isPassingCode(reason)) return null;
  return [
    ...(code === 'CLAIMS_UNKNOWN' ? ['There may be a claim that you cannot see.'] : []),
    `${retry ?? 'Try again later'}. If the error persists, contact a guardian and quote this code: ${reason}`,
    ...(acceptsAdmissionCode === true ? [ADMISSION_ADVICE] : []),
  ];
}
