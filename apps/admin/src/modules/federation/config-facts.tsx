import type { ConfigView } from '@wardkeep/operator';
import { FederationSize } from '@wardkeep/protocol/internal';
import { useTranslation } from 'react-i18next';
import { Facts } from '../../shell/facts.js';
import { SizeFacts } from './size-facts.js';
import { useTermsFacts } from './terms-facts.js';

/** A config's thresholds, policies and fault tolerance. */
export function ConfigFacts({ config }: { readonly config: ConfigView }): React.JSX.Element {
  const { t } = useTranslation();
  const [, ...policies] = useTermsFacts()(config);
  const guardians = config.guardians.length;
  const facts = [
    [t('propose.recoverThreshold'), t('config.of', { count: config.recoverThreshold, guardians })],
    [t('propose.approvalThreshold'), t('config.of', { count: config.approvalThreshold, guardians })],
    ...policies,
    ...(config.policies.trial === true ? [[t('config.trial'), t('config.trialText')] as const] : []),
  ] as const;
  return (
    <>
      <Facts facts={facts} />
      <SizeFacts size={FederationSize.of(guardians, config.recoverThreshold, config.approvalThreshold)} />
    </>
  );
}
