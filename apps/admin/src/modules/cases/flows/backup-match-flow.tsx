import type { CaseView } from '@wardkeep/operator';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { AtStake } from '../backup-evidence.js';
import { groundsOffer, hasGround, matchRequestOf, NO_GROUNDS, partsOfGrounds } from '../by-name/grounds-draft.js';
import { GroundsFields } from '../by-name/grounds-fields.js';
import { ClaimantCard } from './meeting.js';
import { Signature, Steps, useSigning } from './steps.js';

/** Matches backups that are locked by a name to a claim that this guardian has already approved. */
export function BackupMatchFlow({ caseView }: { readonly caseView: CaseView }): React.JSX.Element | null {
  const { t } = useTranslation();
  const [grounds, setGrounds] = useState(NO_GROUNDS);
  const signing = useSigning('matchBackup', caseView, t('match.done'));
  const offer = groundsOffer(caseView);
  if (offer === null) return null;
  const content = (
    <>
      <ClaimantCard caseView={caseView} />
      <AtStake caseView={caseView} />
      <GroundsFields caseView={caseView} offer={offer} error={signing.error} value={grounds} onChange={setGrounds} />
      <Signature
        signing={signing}
        label={t('match.submit')}
        body={matchRequestOf(grounds) ?? { grounds: [], lostAt: null }}
        parts={{ ground: hasGround(grounds), ...partsOfGrounds(grounds, offer.asksLoss) }}
      />
    </>
  );
  return <Steps caseView={caseView} steps={[{ title: t('screens.match-backup'), content }]} />;
}
