import { Text } from '@mantine/core';
import type { CaseView } from '@wardkeep/operator';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import {
  type GroundsDraft,
  groundsOffer,
  hasGround,
  matchRequestOf,
  NO_GROUNDS,
  partsOfGrounds,
  strongestGround,
} from '../by-name/grounds-draft.js';
import { GroundsFields } from '../by-name/grounds-fields.js';
import { ON_GROUNDS } from '../former-name-fields.js';

export interface Meeting {
  readonly formerName?: { readonly proof: string };
}

export const isNameOnGrounds = ({ formerName }: Meeting): boolean => formerName?.proof === ON_GROUNDS;

/** Adds the match to an approval. A former name that no document shows gets one of the grounds as its proof. */
export function withGrounds(met: Meeting, grounds: GroundsDraft): object {
  const match = matchRequestOf(grounds);
  if (match === null) return met;
  const formerName = { ...met.formerName, proof: strongestGround(grounds) };
  return { ...met, match, ...(isNameOnGrounds(met) && { formerName }) };
}

/** The part of an approval's last step that matches backups, and the approval with that match. */
export function useMatching(caseView: CaseView, met: Meeting) {
  const { t } = useTranslation();
  const [entered, setEntered] = useState(NO_GROUNDS);
  const provesName = isNameOnGrounds(met);
  const offer = groundsOffer(caseView, provesName);
  const grounds = offer === null ? NO_GROUNDS : entered;
  const isLeftOut = offer?.isUnanswered === false && !provesName && !hasGround(grounds);
  return {
    provesName,
    body: withGrounds(met, grounds),
    parts: { ground: !provesName || hasGround(grounds), ...partsOfGrounds(grounds, offer?.asksLoss === true) },
    label: t(hasGround(grounds) ? 'byName.approve' : isLeftOut ? 'byName.approveOnly' : 'vote.approveNow'),
    fields: (error: Error | null) =>
      offer === null ? null : (
        <>
          <GroundsFields caseView={caseView} offer={offer} value={grounds} onChange={setEntered} error={error} />
          {isLeftOut ? <Text size="sm">{t('byName.without')}</Text> : null}
        </>
      ),
  };
}
