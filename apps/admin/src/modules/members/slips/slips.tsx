import { Group } from '@mantine/core';
import type { MemberView, SlipView } from '@wardkeep/operator';
import { formatPhoneNumber } from '@wardkeep/protocol/internal/phone-number';
import { CopyText, markPaper, QrCode, readableBirthDate, useFormat } from '@wardkeep/ui';
import { memo } from 'react';
import { useTranslation } from 'react-i18next';
import { useFederation } from '../../../api/queries.js';
import { ReachLinks } from '../../../shell/reach-links.js';
import { findSelf } from '../../federation/find-self.js';
import { nameOf } from '../member-facts.js';
import './slips.css';

export interface MemberSlip {
  readonly member: MemberView;
  readonly slip: SlipView;
}

const Slip = memo(function Slip({ member, slip }: MemberSlip): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const config = useFederation().data?.config;
  const self = findSelf(config);
  const name = nameOf(member.identity);
  const federation = config?.name ?? '';
  const [home] = slip.link.split('/#');
  const purpose = member.formerIdentity === undefined ? 'enrol' : 'rename';
  const message = t(`memberList.slip.message.${purpose}`, { name, federation, guardian: self?.name, link: slip.link });
  return (
    // A browser's translation service must not receive the names.
    <article className="admin-slip" aria-label={t('memberList.slip.of', { name })} translate="no">
      <div className="admin-slip-paper">
        <QrCode text={slip.link} label={t('memberList.slip.qr', { name })} />
        <div>
          <h2 dir="auto">{name}</h2>
          <p>
            {t('memberList.slip.born', { date: readableBirthDate(member.identity.dateOfBirth) })}
            {member.phone === null ? '' : ` · ${formatPhoneNumber(member.phone)}`}
          </p>
          <p>
            <strong>{t(`memberList.slip.purpose.${purpose}`, { federation })}</strong>
          </p>
          <ol>
            <li>{t(`memberList.slip.first.${purpose}`, { home })}</li>
            <li>{t(`memberList.slip.second.${purpose}`, { home })}</li>
            <li>{t('memberList.slip.follow')}</li>
          </ol>
          <p>{t('memberList.slip.keep', { date: format.date(slip.expiresAt) })}</p>
          {self === undefined ? null : <p>{t('invites.sheetContact', { name: self.name, contact: self.contact })}</p>}
          <p>
            <small>{t('memberList.slip.words', { words: config?.fingerprint.join(' ') })}</small>
          </p>
        </div>
      </div>
      <Group gap="xs" mt="xs" className="ward-no-print">
        {member.phone === null ? null : <ReachLinks number={member.phone} text={message} isWrittenOnly />}
        <CopyText text={slip.link} label={t('memberList.slip.copy')} />
      </Group>
    </article>
  );
});

/** Only the slips are printed, four to a page. */
export function Slips({ slips }: { readonly slips: readonly MemberSlip[] }): React.JSX.Element {
  return (
    <div ref={markPaper} className="admin-slips">
      {slips.map(({ member, slip }) => (
        <Slip key={member.memberId} member={member} slip={slip} />
      ))}
    </div>
  );
}
