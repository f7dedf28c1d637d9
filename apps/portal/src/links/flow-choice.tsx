import { Icon, Page } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { ROUTES } from './scanned-paper.js';

const CHOICES = [
  ['inherit', 'mail'],
  ['recover', 'key'],
  ['protect', 'shield'],
] as const;

/** Old kits and old letters carry the same code, which also enrols where a federation needs no invite. */
export default function FlowChoice({ isLetter }: { readonly isLetter: boolean }): React.JSX.Element {
  const { t } = useTranslation('later');
  return (
    <Page title={t('scanned.title')} text={t(isLetter ? 'scanned.letter' : 'scanned.text')}>
      <ul className="portal-doors">
        {CHOICES.filter(([flow]) => !isLetter || flow !== 'protect').map(([flow, icon]) => (
          <li key={flow}>
            <Link className="portal-door" to={ROUTES[flow]}>
              <Icon name={icon} size={28} />
              <span>
                <strong>{t(`scanned.${flow}.title`)}</strong>
                <span>{t(`scanned.${flow}.text`)}</span>
              </span>
            </Link>
          </li>
        ))}
      </ul>
    </Page>
  );
}
