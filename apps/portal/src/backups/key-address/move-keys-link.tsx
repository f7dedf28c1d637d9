import type { FederationView } from '@wardkeep/client/browser';
import { useTranslation } from 'react-i18next';
import { ActionLink } from '../../start/action-link.js';
import { isLeftBehind } from './is-left-behind.js';

/** Asks the owner to move her keys once none of her guardians has this page's address. */
export function MoveKeysLink(props: { readonly federations: readonly FederationView[] }): React.JSX.Element | null {
  const { t } = useTranslation();
  const { federations } = props;
  if (federations.length === 0 || !federations.every((each) => isLeftBehind(each, window.location.origin))) return null;
  return (
    <ul className="portal-doors">
      <ActionLink to="/move/address" icon="key" tone="task" title={t('start.left')} text={t('start.leftText')} />
    </ul>
  );
}
