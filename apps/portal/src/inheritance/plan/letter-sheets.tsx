/** The printed letter to a beneficiary, and the owner's summary of a plan. */
import { useFormat } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { codeOnPaper, kitContent } from '../../kit/kit-content.js';
import { PaperGuardians, PaperSheet } from '../../kit/paper-sheet.js';
import { startOf } from './days.js';
import { draftOf } from './family-draft.js';
import { countsFrom, type Letter, letterFacts, stricterUntil } from './letters.js';
import { usePendingLines } from './plan-conditions.js';
import type { InheritancePlan, PlanItem } from './plans.js';
import { fullName } from '../../shell/full-name.js';

/** It names no items, so a finder learns nothing about them and a further item needs no new letter. */
export function LetterSheet({ letter }: { readonly letter: Letter }): React.JSX.Element {
  const { t } = useTranslation('later');
  const format = useFormat();
  const { federation, beneficiary, owner, items } = letter;
  const kit = kitContent(federation);
  const [now] = useState(Date.now);
  const { bring, waitingSeconds, together, notBefore, needsPhrase } = letterFacts(items, federation, now);
  const each = items.map((item) => letterFacts([item], federation, now));
  const isAlike = each.every((facts) => facts.together === together);
  const isSameDay = each.every((facts) => facts.notBefore === notBefore);
  const newFrom = beneficiary === null ? null : countsFrom(items, beneficiary, now);
  const isNewToAll = beneficiary !== null && items.every((item) => countsFrom([item], beneficiary, now) !== null);
  const until = stricterUntil(items);
  const dates = [
    newFrom === null ? [] : t(isNewToAll ? 'letter.newHeir' : 'letter.newHeirForSome', { when: format.time(newFrom) }),
    until === null ? [] : t('letter.stricter', { when: format.time(until) }),
    notBefore === ''
      ? []
      : t(isSameDay ? 'letter.notBefore' : 'letter.notBeforeForSome', { when: format.date(startOf(notBefore)) }),
  ].flat();
  const names = owner === null ? {} : { owner, beneficiary: beneficiary ?? undefined };
  const documents = format.list(bring.map((paper) => t(`letter.bring.${paper}`)));
  const warning = needsPhrase ? 'phrase' : 'seed';
  return (
    <PaperSheet
      clockAheadMs={federation.clockCorrectedMs}
      kind="letter"
      kit={kit}
      code={codeOnPaper(federation, { kind: 'letter', ...names })}
      owner={owner}
      intro={
        <>
          <h3>{beneficiary === null ? t('letter.toAnybody') : t('letter.to', { name: fullName(beneficiary) })}</h3>
          <p>
            {t('letter.intro')} {dates.length === 0 ? null : <strong>{dates.join(' ')}</strong>}
          </p>
        </>
      }
      steps={[
        t('letter.steps.words', { ...kit.approvals, documents }),
        ...(items.some(({ backup }) => backup.lock === 'name') ? [t('letter.steps.grounds')] : []),
        ...(together > 1 ? [t(isAlike ? 'letter.together' : 'letter.togetherForSome', { count: together })] : []),
        t('letter.steps.wait', { waiting: format.duration(waitingSeconds * 1000) }),
        t(needsPhrase ? 'letter.steps.phrase' : 'letter.steps.open'),
      ]}
      warning={{ title: t(`letter.warning.${warning}.title`), text: t(`letter.warning.${warning}.text`) }}
    />
  );
}

function ItemRules({ item, plan }: { readonly item: PlanItem; readonly plan: InheritancePlan }): React.JSX.Element {
  const { t } = useTranslation('later');
  const format = useFormat();
  const { informed, silenceSeconds, notBefore } = draftOf(item.policy);
  const [now] = useState(Date.now);
  const { bring, waitingSeconds, together, needsPhrase } = letterFacts([item], plan.federation, now);
  const none = t('summary.none');
  const rules = {
    opens: t(needsPhrase ? 'summary.byPhrase' : 'summary.byGuardians'),
    waiting: format.duration(waitingSeconds * 1000),
    silence: silenceSeconds === 0 ? none : format.duration(silenceSeconds * 1000),
    notBefore: notBefore === '' ? none : format.date(startOf(notBefore)),
    together: format.number(together),
    informed: informed.length === 0 ? none : format.list(informed.map(({ name }) => name)),
    documents: format.list(bring.map((paper) => t(`summary.papers.${paper}`))),
  };
  return (
    <div>
      <h3>{item.backup.label}</h3>
      <dl>
        {Object.entries(rules).map(([name, value]) => (
          <div key={name}>
            <dt>{t(`summary.${name}`)}</dt>
            <dd>{value}</dd>
          </div>
        ))}
      </dl>
    </div>
  );
}

/** A plan's items and their conditions, for the owner's records. */
export function SummarySheet({ plan }: { readonly plan: InheritancePlan }): React.JSX.Element {
  const { t } = useTranslation('later');
  const format = useFormat();
  const [printedAt] = useState(Date.now);
  const pending = usePendingLines(plan);
  const names = plan.people.map(({ identity }) => fullName(identity));
  return (
    <article className="portal-sheet portal-paper">
      <header>
        <h2>{t('summary.title')}</h2>
        <span>Wardkeep · {format.date(printedAt - (plan.federation.clockCorrectedMs ?? 0))}</span>
      </header>
      <p>{names.length === 0 ? t('letter.toAnybody') : t('letter.to', { name: format.list(names) })}</p>
      {pending.length === 0 ? null : <p>{pending.join(' ')}</p>}
      {plan.items.map((item) => (
        <ItemRules key={item.backup.backupId} item={item} plan={plan} />
      ))}
      <PaperGuardians kit={kitContent(plan.federation)} />
    </article>
  );
}
