/** Prepares the conditions for heirs that a version or a policy change signs. */
import {
  fitToGuardians,
  parseEnvelopeOf,
  requireValidInheritancePolicy,
  withExecutors,
  type InheritancePolicy,
  type SealedConfig,
} from '@wardkeep/protocol/internal';
import { InputError } from '../../core/index.js';

/**
 * Fits conditions that the owner has signed before to the current guardians, and validates the result.
 *
 * @param signed - her standing policy statements
 * @throws ProtocolError POLICY_INVALID; InputError INPUT_INVALID
 */
export function prepareForHeirs(
  asked: InheritancePolicy,
  signed: readonly string[],
  config: SealedConfig,
  about: Parameters<typeof requireValidInheritancePolicy>[2],
): InheritancePolicy {
  if (!Array.isArray(asked.executors))
    throw new InputError('INPUT_INVALID', 'inheritance policy must be complete: start from DEFAULT_INHERITANCE');
  const before = signed
    .map((text) => parseEnvelopeOf(text, 'policy').body)
    .flatMap(({ federationId, paths }) => (federationId === config.federationId ? (paths.inheritance ?? []) : []));
  // A caller that adds heirs to stored conditions may have kept `namesNobody`.
  const fitted = fitToGuardians(withExecutors(asked, asked.executors), before, config);
  requireValidInheritancePolicy(fitted, config, about);
  return fitted;
}
