/** The one-sheet layout that kits and letters share. */
import type { IdentityInput } from '@wardkeep/protocol/internal';
import { PublicWords, QrCode, useFormat } from '@wardkeep/ui';
import { type ReactNode, useLayoutEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { KitContent } from './kit-content.js';
import './paper.css';

/** Fits A4 and US Letter, with room for the margins and footers that phones add to a print. */
const SHEET_MM = Object.freeze({ width: 180, height: 240 });
/** Reserved for the line that says how many guardians are left out. */
const MORE_MM = 5;
const PX_PER_MM = 96 / 25.4;

const excessOf = (sheet: HTMLElement): number => sheet.getBoundingClientRect().height - SHEET_MM.height * PX_PER_MM;

/**
 * Measures the sheet at its printed width, and switches it to smaller type if it is too tall.
 *
 * @returns null if all guardians fit, or else how many do, at least one
 */
function fitSheet(sheet: HTMLElement): number | null {
  const width = `${String(SHEET_MM.width)}mm`;
  Object.assign(sheet.style, { width, maxWidth: width, padding: '0' });
  const savings = ['data-dense', 'data-small-code'];
  for (const saving of savings) sheet.removeAttribute(saving);
  for (const saving of savings) sheet.toggleAttribute(saving, excessOf(sheet) > 0);
  const excess = excessOf(sheet);
  const bottoms = [...sheet.querySelectorAll('tr')].map((row) => row.getBoundingClientRect().bottom);
  sheet.removeAttribute('style');
  if (excess <= 0) return null;
  const limit = (bottoms.at(-1) ?? 0) - excess - MORE_MM * PX_PER_MM;
  return Math.max(1, bottoms.filter((bottom) => bottom <= limit).length);
}

interface PaperSheetProps {
  readonly clockAheadMs: number | undefined;
  readonly kind: 'kit' | 'letter';
  readonly kit: Omit<KitContent, 'approvals'>;
  readonly code: string;
  /** Null if the owner left it out, or this device does not know it. */
  readonly owner: IdentityInput | null;
  readonly intro: ReactNode;
  /** The steps after scanning the code. */
  readonly steps: readonly string[];
  readonly warning: { readonly title: string; readonly text: string };
  readonly footer?: ReactNode;
}

function Owner({ kind, owner }: Pick<PaperSheetProps, 'kind' | 'owner'>): React.JSX.Element {
  const { t } = useTranslation('later');
  if (owner === null) return <p>{t(`paper.${kind}.noName`)}</p>;
  const fields = (['givenNames', 'surname', 'dateOfBirth'] as const).filter((field) => owner[field] !== '');
  return (
    <div>
      <p>{t(`paper.${kind}.name`)}</p>
      <dl>
        {fields.map((field) => (
          <div key={field}>
            <dt>{t(`paper.owner.${field}`)}</dt>
            <dd translate="no">{owner[field]}</dd>
          </div>
        ))}
      </dl>
    </div>
  );
}

/** Names the home. Its domain may have changed hands since, and one guardian could name a page of his own. */
export function WhereToOpen({ home }: Pick<KitContent, 'home'>): ReactNode {
  const { t } = useTranslation('later');
  if (home === undefined) return t('paper.noHome');
  return (
    <>
      {t('paper.home')}{' '}
      <strong translate="no" style={{ overflowWrap: 'anywhere' }}>
        {home}
      </strong>
      <br />
      {t('paper.confirmHome')}
    </>
  );
}

/** The guardians' contacts and the fingerprint. Lists the first `shown` guardians. */
export function PaperGuardians(props: Pick<PaperSheetProps, 'kit'> & { readonly shown?: number }): React.JSX.Element {
  const { t } = useTranslation('later');
  const { federation, guardians, fingerprint } = props.kit;
  const { shown = guardians.length } = props;
  return (
    <>
      <div>
        <h3>{t('kit.guardians', { federation })}</h3>
        <table>
          <tbody>
            {guardians.slice(0, shown).map(({ name, contact }, at) => (
              <tr key={`${String(at)} ${name}`}>
                <th scope="row">{name}</th>
                <td>{contact}</td>
              </tr>
            ))}
          </tbody>
        </table>
        {shown < guardians.length ? (
          <p className="portal-paper-note">{t('paper.more', { count: guardians.length - shown })}</p>
        ) : null}
      </div>
      <div>
        <PublicWords kind="fingerprint" words={fingerprint} label={t('kit.words')} caption={t('kit.words')} />
        <p className="portal-paper-note">{t('kit.fingerprintText')}</p>
      </div>
    </>
  );
}

/** A dated sheet that lists as many guardians as fit on one page. */
export function PaperSheet(props: PaperSheetProps): React.JSX.Element {
  const { kind, kit, code, owner, intro, steps, warning, footer } = props;
  const { t, i18n } = useTranslation('later');
  const format = useFormat();
  const [printedAt] = useState(Date.now);
  const sheet = useRef<HTMLElement>(null);
  const content = JSON.stringify([i18n.language, kit, code, owner, steps, Boolean(footer)]);
  const [fit, setFit] = useState<{ readonly content: string; readonly guardians: number | null } | null>(null);
  useLayoutEffect(() => {
    if (sheet.current !== null) setFit({ content, guardians: fitSheet(sheet.current) });
  }, [content]);
  // New content is measured with the full list.
  const fitting = fit?.content === content ? fit.guardians : null;
  return (
    <article ref={sheet} className="portal-sheet portal-paper">
      <header>
        <h2>{t(`paper.${kind}.title`)}</h2>
        <span>Wardkeep · {format.date(printedAt - (props.clockAheadMs ?? 0))}</span>
      </header>
      <div>{intro}</div>
      <Owner kind={kind} owner={owner} />
      <div className="portal-paper-steps">
        <div>
          <h3>{t(`paper.${kind}.steps`)}</h3>
          <ol>
            <li>
              <WhereToOpen home={kit.home} />
            </li>
            {[t(`paper.${kind}.scan`), ...steps].map((step) => (
              <li key={step}>{step}</li>
            ))}
          </ol>
        </div>
        <QrCode text={code.toUpperCase()} label={t('kit.invite')} />
      </div>
      <p className="portal-paper-warning">
        <strong>{warning.title}</strong> {warning.text}
      </p>
      <PaperGuardians kit={kit} shown={fitting ?? kit.guardians.length} />
      <div className="portal-paper-note">
        {t('kit.inviteText')}
        <code translate="no">{code.match(/.{1,5}/g)?.join(' ')}</code>
      </div>
      {footer}
    </article>
  );
}
