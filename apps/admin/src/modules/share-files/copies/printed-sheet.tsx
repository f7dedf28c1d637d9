import type { ConfigView } from '@wardkeep/operator';
import { encodeRescueSheet, OPENER_FILES, printedRescueSheet, type RescueSheet } from '@wardkeep/protocol/internal';
import { QrCode, markPaper } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { useFederation } from '../../../api/queries.js';
import { findSelf } from '../../federation/find-self.js';
import './printed-sheet.css';

const RESTORE_STEPS = ['tell', 'download', 'install'] as const;
/** More guardians, or longer contacts, might not fit on the page. */
const MOST_CHARACTERS = 330;

/** The other guardians with their contacts, as many as fit, and at least one. */
function OtherGuardians({ config }: { readonly config: ConfigView }): React.JSX.Element {
  const { t } = useTranslation();
  const all = config.guardians.filter(({ self }) => !self).map(({ name, contact }) => `${name} (${contact})`);
  const shown = all.filter((_, at) => at === 0 || all.slice(0, at + 1).join('; ').length <= MOST_CHARACTERS);
  const more = shown.length < all.length ? [t('rescueSheet.more', { count: all.length - shown.length })] : [];
  return (
    <div>
      <dt>{t('rescueSheet.others')}</dt>
      <dd>{[...shown, ...more].join('; ')}</dd>
    </div>
  );
}

/** The paper. Its reader may be a stranger, years later, who has never heard of Wardkeep. */
export function PrintedSheet(props: { readonly sheet: RescueSheet; readonly storage: string }): React.JSX.Element {
  const { t } = useTranslation();
  const { sheet } = props;
  const config = useFederation().data?.config ?? null;
  const group = config && {
    federation: config.name,
    needed: t('rescueSheet.neededText', { needed: config.approvalThreshold, all: config.guardians.length }),
    address: findSelf(config)?.urls[0],
  };
  const facts = { guardian: sheet.guardian, ...group, made: sheet.madeOn, storage: props.storage };
  return (
    // A browser's translation service must not receive the key.
    <article ref={markPaper} className="admin-rescue-sheet" aria-label={t('rescueSheet.title')} translate="no">
      <h2>{t('rescueSheet.title')}</h2>
      <p>{t('rescueSheet.what')}</p>
      <p>
        <strong>{t('rescueSheet.secret')}</strong>
      </p>
      <div className="admin-rescue-columns">
        <QrCode text={encodeRescueSheet(sheet)} label={t('rescueSheet.qr')} />
        <dl>
          {Object.entries(facts).map(([name, value]) => (
            <div key={name}>
              <dt>{t(`rescueSheet.${name}`)}</dt>
              <dd>{value}</dd>
            </div>
          ))}
        </dl>
      </div>
      <dl>
        {config === null ? null : <OtherGuardians config={config} />}
        {Object.entries(printedRescueSheet(sheet)).map(([name, [prefix, ...groups]]) => (
          <div key={name}>
            <dt>{t(`rescueSheet.${name}`)}</dt>
            <dd className="ward-mono">
              {prefix}
              <br />
              {groups.join(' ')}
            </dd>
          </div>
        ))}
      </dl>
      <p className="admin-rescue-blank">{t('rescueSheet.account')}</p>
      <p className="admin-rescue-blank">{t('rescueSheet.since')}</p>
      <h3>{t('rescueSheet.restore')}</h3>
      <ol>
        {RESTORE_STEPS.map((step) => (
          <li key={step}>{t(`rescueSheet.${step}`)}</li>
        ))}
      </ol>
      <h3>{t('rescueSheet.gone')}</h3>
      <p>{t('rescueSheet.goneText', { ...OPENER_FILES })}</p>
    </article>
  );
}
